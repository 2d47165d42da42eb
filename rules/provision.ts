/**
 * Validates local rule overrides (provisions 地方规定). A province, prefecture or county may change the parameters of a configurable rule
 * from a future date. Earlier records keep the rule version of their time.
 */
import type { Violation } from './party-life/violations.ts'
import { isDay } from './dates.ts'
import { kindFor } from './party-life/duties.ts'
import { isPer, periodOf } from './periods.ts'
import { findRule, type LocalWording, type Params, rule, type LocalizedText } from './rule.ts'

const misfit = (field: string, zh: string, en: string): Violation => ({ code: 'INVALID', field, sentence: { zh, en } })

/**
 * Returns the first violation in an override, or undefined if it is valid.
 * @param today YYYY-MM-DD
 */
export function provisionAmiss(
  { ruleId, at, from, params }: Pick<LocalWording, 'ruleId' | 'at' | 'from' | 'params'>,
  today: string,
): Violation | undefined {
  const general = findRule(ruleId)
  if (general === undefined) return misfit('ruleId', '没有这条规则。', 'There is no such rule.')
  if (!general.configurable) {
    return misfit('ruleId', '这条规则全国统一或由平台统一，地方不能另行规定。', 'This rule is the same everywhere; no area lays it down.')
  }
  if (!isDay(from) || from <= today) {
    return misfit(
      'from',
      '请从明天或以后的一天起施行：以前的事按当时的规定认定。',
      'It begins tomorrow at the earliest: what was done before is judged by what held then.',
    )
  }
  const amiss = params === null ? undefined : objectAmiss('params', general.params, params)
  return amiss ?? perAmiss(ruleId, from, rule(ruleId, { on: from, at }).params['per'], (params ?? general.params)['per'])
}

/** Only meeting duties may change their period length. The change must start when both periods start, to avoid gaps and overlaps. */
function perAmiss(ruleId: string, from: string, now: unknown, then: unknown): Violation | undefined {
  if (now === then) return undefined
  if (kindFor(ruleId) === null) return misfit('params.per', stays.zh, stays.en)
  if ([now, then].every((per) => isPer(per) && periodOf(per, from).start === from)) return undefined
  return misfit(
    'from',
    '改按月、按季度或按年计算的，请从新旧两种周期都开始的那一天起施行，如1月1日。',
    'Counted by another period, it begins on a day on which the old and the new period begin, such as 1 January.',
  )
}

const isObject = (value: unknown): value is Params => typeof value === 'object' && value !== null && !Array.isArray(value)

function objectAmiss(field: string, now: Params, wanted: unknown): Violation | undefined {
  if (!isObject(wanted)) return misfit(field, '请填写这条规则的各项内容。', 'State what the rule says.')
  const names = Object.keys(now)
  const stranger = Object.keys(wanted).find((name) => !names.includes(name))
  if (stranger !== undefined) return misfit(`${field}.${stranger}`, '这条规则没有这一项。', 'The rule has no such part.')
  for (const name of names) {
    const amiss = valueAmiss(`${field}.${name}`, now[name], wanted[name], now)
    if (amiss !== undefined) return amiss
  }
  const { min, max } = wanted
  return typeof min === 'number' && typeof max === 'number' && min > max
    ? misfit(`${field}.max`, `至多的不能比至少的（${min}）少。`, `It cannot be less than the least, ${min}.`)
    : undefined
}

const stays: LocalizedText = { zh: '这一项各地都一样，不能另行规定。', en: 'This part is the same everywhere.' }

/**
 * Only values listed by `parametersOf` may change, because the approver sees no others.
 * @param beside the enclosing parameters, which may list the allowed `options`
 */
function valueAmiss(field: string, now: unknown, wanted: unknown, beside: Params): Violation | undefined {
  if (typeof now === 'number') return numberAmiss(field, now, wanted)
  if (isObject(now)) return objectAmiss(field, now, wanted)
  const options = beside['options']
  const fits =
    JSON.stringify(wanted) === JSON.stringify(now) ||
    (isPer(now) && isPer(wanted)) ||
    (Array.isArray(options) && options.includes(now) && options.includes(wanted))
  return fits ? undefined : misfit(field, stays.zh, stays.en)
}

/** Rejects ten or more times the default as a typing mistake, and a quarter above 4. */
function numberAmiss(field: string, now: number, wanted: unknown): Violation | undefined {
  const whole = Number.isInteger(now)
  const below = field.endsWith('.quarter') ? 5 : now * 10
  const fits = typeof wanted === 'number' && wanted > 0 && wanted < below && (!whole || Number.isInteger(wanted))
  return fits
    ? undefined
    : misfit(
        field,
        `请填写大于 0、小于 ${below} 的${whole ? '整数' : '数'}。`,
        `Enter a ${whole ? 'whole ' : ''}number above 0 and below ${below}.`,
      )
}
