/** The part of reading a file that must run in the main thread. */
import type { ImportFormat } from './definition.ts'
import type { SourceOptions } from './readSource.ts'

/** Returns the bytes and options for `readSource`. @throws DomainError if the file needs a conversion that fails */
export async function prepareSource(format: ImportFormat<unknown>, content: Buffer): Promise<SourceOptions & { bytes: Buffer }> {
  const { fields, acceptsQuestionText = false, acceptsItemSheets = false } = format
  // Loaded on demand, because it imports the whole platform.
  const bytes = acceptsQuestionText ? await (await import('./questionText/prepare.ts')).prepareQuestionFile(content) : content
  return { bytes, acceptsQuestionText, acceptsItemSheets, withShown: fields.some(({ asShown }) => asShown) }
}
