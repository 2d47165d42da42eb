/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookSetter } from '#platform'
import { calendarEntriesHook } from './feeds.ts'

/** @deprecated Use `formatDay`. */
export { formatDay as dayInWords } from './format.ts'
/** @deprecated Use `PdfDocument`. */
export { PdfDocument as Sheet } from './pdfDocument.ts'
/** @deprecated Use `calendarEntriesHook` in `Module.hooks`. */
export const provideCalendarEntries = legacyHookSetter(calendarEntriesHook)
/** @deprecated Use `finishPdf`. */
export { finishPdf as finished } from './caseFormat.ts'
/** @deprecated Use `requireApprovalForLargeExport`. */
export { requireApprovalForLargeExport as agreedIfLarge } from './approval.ts'
