/** Competitive elections 差额: the minimum number of candidates for committee seats. */
import { withCitation } from '../cite.ts'
import { type CitedVerdict, rule, type RuleContext } from '../rule.ts'

/** Returns the seats plus a fifth, rounded up, and at least one extra. The ratio is converted to per cent to stay in integers. */
export function minCandidates(seats: number, when: RuleContext): { seats: number; need: number } & CitedVerdict {
  const { minRatio, minExtra } = rule('ELEC-SURPLUS', when).params
  const percent = Math.round(Number(minRatio) * 100)
  const hundredths = seats * (100 + percent)
  const ceiling = (hundredths - (hundredths % 100)) / 100 + (hundredths % 100 === 0 ? 0 : 1)
  const need = Math.max(seats + Number(minExtra), ceiling)
  const sentence = {
    zh: `应选${seats}人，候选人差额不少于${percent}%，至少提名${need}人`,
    en: `${seats} seats, at least ${percent}% more candidates than seats: nominate ${need} or more`,
  }
  return { seats, need, ...withCitation('ELEC-SURPLUS', when, sentence) }
}
