import { convertWordToDocx, isLegacyWordFile } from '#platform'

/** Converts .doc, .wps and RTF to .docx, and returns any other file as it is. @throws DomainError as `convertWordToDocx` */
export const prepareQuestionFile = async (content: Buffer): Promise<Buffer> =>
  isLegacyWordFile(content) ? convertWordToDocx(content, 'body.file') : content
