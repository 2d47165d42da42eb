/** Checks for input that PostgreSQL could not parse. Its error would otherwise be reported as a server fault. */
import { z } from 'zod'

const day = z.iso.date()

/** Is it a UUID in PostgreSQL's output format? */
export const isId = (text: string | undefined): text is string =>
  text !== undefined && /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text)

/** Is it a valid date, `YYYY-MM-DD`, from the year 1? */
export const isDay = (text: string | undefined): text is string => text !== undefined && text >= '0001' && day.safeParse(text).success
