/** 差额: how many candidates an election of committee members needs at least. */
import { said } from '../cite.ts'
import { type CitedVerdict, rule, type RuleContext } from '../rule.ts'

/** At least a fifth more than there are seats, rounded up, and at least one more. Whole numbers: the ratio is read as a share of 100. */
export function leastCandidates(seats: number, when: RuleContext): { seats: number; need: number } & CitedVerdict {
  const { minRatio, minExtra } = rule('ELEC-SURPLUS', when).params
  const percent = Math.round(Number(minRatio) * 100)
  const hundredths = seats * (100 + percent)
  const ceiling = (hundredths - (hundredths % 100)) / 100 + (hundredths % 100 === 0 ? 0 : 1)
  const need = Math.max(seats + Number(minExtra), ceiling)
  const sentence = {
    zh: `应选${seats}人，候选人差额不少于${percent}%，至少提名${need}人`,
    en: `${seats} seats, at least ${percent}% more candidates than seats: nominate ${need} or more`,
  }
  return { seats, need, ...said('ELEC-SURPLUS', when, sentence) }
}
