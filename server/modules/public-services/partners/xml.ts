import Builder from 'fast-xml-builder'

const builder = new Builder({ ignoreAttributes: false })

/** Builds an XML document with escaped text. An array repeats its element, and keys that begin with `@_` become attributes. */
export const buildXml = (root: object): string => `<?xml version="1.0" encoding="utf-8"?>\n${builder.build(root)}`
