import Builder from 'fast-xml-builder'

const builder = new Builder({ ignoreAttributes: false })

/** A document with its text escaped. A list repeats its element; keys that begin with `@_` are attributes. */
export const xmlOf = (root: object): string => `<?xml version="1.0" encoding="utf-8"?>\n${builder.build(root)}`
