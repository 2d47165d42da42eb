/** Renders the pages of a PDF as pictures, which every phone can show and store. */
import { documentLimits } from '#contract/party-life/courses'
import { assertNoTransaction, DomainError, renderPdfPages, validationError } from '#platform'

const maxTextLength = 3000

interface Page {
  picture: Buffer
  text: string
  isIncomplete: boolean
}

/**
 * Returns each page as WebP, with its text for screen readers.
 * @throws DomainError FILE_NOT_READABLE if the PDF is damaged, has a password or has too many pages
 */
export async function renderPages(pdf: Buffer): Promise<Page[]> {
  assertNoTransaction('a document')
  const refuse = (zh: string, en: string) => validationError('FILE_NOT_READABLE', 'body.file', zh, en)
  const pages: Page[] = []
  try {
    for await (const { picture, text, pageCount, isIncomplete } of renderPdfPages(pdf)) {
      const most = documentLimits.pages
      if (pageCount > most)
        throw refuse(`文档有${pageCount}页，超过${most}页，请拆分后上传。`, `The document has over ${most} pages. Split it.`)
      const plainText = text.slice(0, maxTextLength).replaceAll(/[\p{Cc}\p{Cs}]+/gu, ' ')
      pages.push({ picture, text: plainText.trim(), isIncomplete })
    }
    return pages
  } catch (error) {
    if (error instanceof DomainError) throw error
    throw refuse(
      '无法打开该 PDF。如设有密码请先取消，或重新导出后上传。',
      'The PDF cannot be opened. Remove its password, or export it again.',
    )
  }
}
