/** Words a validation error for the person who filled in the form. A message in the schema takes precedence. */
import type { z } from 'zod'
import { en, zhCN } from 'zod/locales'
import type { LocalizedText } from '../runtime/errors.ts'

type Issue = z.core.$ZodRawIssue

const required: LocalizedText = { zh: '请填写此项。', en: 'Fill in this field.' }

function describeMinimum({ origin, minimum: min, inclusive }: z.core.$ZodRawIssue<z.core.$ZodIssueTooSmall>): LocalizedText | undefined {
  if (origin === 'string') return min === 1 ? required : { zh: `请至少填写 ${min} 个字符。`, en: `Enter at least ${min} characters.` }
  if (origin === 'array') return { zh: `请至少选择或填写 ${min} 项。`, en: `Choose or enter at least ${min}.` }
  if (origin !== 'number' && origin !== 'int') return undefined
  return inclusive === true
    ? { zh: `请填写不小于 ${min} 的数。`, en: `Enter ${min} or more.` }
    : { zh: `请填写大于 ${min} 的数。`, en: `Enter more than ${min}.` }
}

function describeMaximum({ origin, maximum: max, inclusive }: z.core.$ZodRawIssue<z.core.$ZodIssueTooBig>): LocalizedText | undefined {
  if (origin === 'string') return { zh: `最多 ${max} 个字符，请删减。`, en: `Enter at most ${max} characters.` }
  if (origin === 'array') return { zh: `最多 ${max} 项，请删减。`, en: `Choose or enter at most ${max}.` }
  if (origin !== 'number' && origin !== 'int') return undefined
  return inclusive === true
    ? { zh: `请填写不大于 ${max} 的数。`, en: `Enter ${max} or less.` }
    : { zh: `请填写小于 ${max} 的数。`, en: `Enter less than ${max}.` }
}

function describeIssue(issue: Issue): LocalizedText | undefined {
  if (issue.code === 'too_small') return issue.exact === true ? undefined : describeMinimum(issue)
  if (issue.code === 'too_big') return issue.exact === true ? undefined : describeMaximum(issue)
  if (issue.code !== 'invalid_type') return undefined
  if (issue.input === undefined) return required
  // Forms send the typed text if it is not a number.
  if (issue.expected === 'number' && typeof issue.input === 'string') return { zh: '请填写数字。', en: 'Enter a number.' }
  return issue.expected === 'int' ? { zh: '请填写整数。', en: 'Enter a whole number.' } : undefined
}

const libraryMessages = { zh: zhCN().localeError, en: en().localeError }

/** Zod's error maps. Mistakes that only a program makes, such as a wrong type, keep the library's message. */
export const errorMaps: Record<keyof LocalizedText, z.core.$ZodErrorMap> = {
  zh: (issue) => describeIssue(issue)?.zh ?? libraryMessages.zh(issue),
  en: (issue) => describeIssue(issue)?.en ?? libraryMessages.en(issue),
}
