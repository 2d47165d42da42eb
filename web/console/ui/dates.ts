/** The dates of the console's tables and details, in the user's language. An export writes them as ISO dates. */
import { formatDate, formatDateTime } from '../../shared/dates.ts'
import { currentLanguage } from '../../shared/i18n.ts'

/**
 * Formats as 2026年12月5日, or as a dash if there is no date.
 * @param day `YYYY-MM-DD`
 */
export const dateText = (day: string | null | undefined): string => (day ? formatDate(day, currentLanguage()) : '—')

/**
 * Formats as 12月5日（周六）19:30, with the year if it is not the current one, or as a dash if there is no time.
 * @param moment ISO 8601
 */
export const dateTimeText = (moment: string | null | undefined): string => (moment ? formatDateTime(moment, currentLanguage()) : '—')
