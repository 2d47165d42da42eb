/** Reads Word files, in the browser and on the server. See README.md. */
export { maxDocxMegabytes } from './archive.ts'
export type * from './model.ts'
export { readDocxBlocks } from './read.ts'
export { computeField, readText } from './fields.ts'
export { formatNumber } from './numberFormats.ts'
export { blackOut, blockText, inlineText, numberPrefix } from './text.ts'
export { findTitleLines, namesSubject } from './title.ts'
export { decodeXml } from './xml.ts'
