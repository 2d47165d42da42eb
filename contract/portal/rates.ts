/** The rates of the party overview. The server calculates them, and pages only draw them. */
import { z } from 'zod'

/** `value` is `part` ÷ `whole`, from 0 to 1. Null if the whole is 0. */
const Share = z.object({ value: z.number(), part: z.int(), whole: z.int() }).nullable()
export type Share = z.output<typeof Share>

export const Rates = z.object({
  /** Present ÷ expected, at confirmed meetings. */
  attendance: Share,
  /** 完成率: completed ÷ all duties whose period has ended. Those that can still be recorded (待补录) count as not completed. */
  completion: Share,
  /** 进度: completed ÷ all duties that end with the running month. The rest is not late. */
  progress: Share,
})
export type Rates = z.output<typeof Rates>

type Counts = Partial<Record<'expected' | 'present' | 'dutiesMet' | 'dutiesDue' | 'dutiesMissed', number>>

const shareOf = (part: number, whole: number): Share => (whole === 0 ? null : { value: part / whole, part, whole })

const dutyShare = ({ dutiesMet = 0, dutiesDue = 0, dutiesMissed = 0 }: Counts): Share =>
  shareOf(dutiesMet, dutiesMet + dutiesDue + dutiesMissed)

/** Calculates the rates of a period from the counts of its ended months and those of its running month. */
export const calculateRates = ({ ended = {}, running = {} }: { ended?: Counts; running?: Counts }): Rates => ({
  attendance: shareOf((ended.present ?? 0) + (running.present ?? 0), (ended.expected ?? 0) + (running.expected ?? 0)),
  completion: dutyShare(ended),
  progress: dutyShare(running),
})
