/** The `choices` parameter, which filters cases and register entries by the options selected in their forms. */
import { z } from 'zod'

/** Pairs of field and option, such as `kind:COURSE,languages:zh`. A row must match all of them. */
export const ChoiceFilter = z
  .string()
  .max(400)
  .regex(/^\w+:[\w.-]+(,\w+:[\w.-]+)*$/, '格式应为“字段:选项”，多项用逗号分隔 / must be field:option pairs, separated by commas')

export type Choice = [field: string, option: string]

/** @param filter a valid `ChoiceFilter` */
export const parseChoices = (filter: string | undefined): Choice[] => filter?.split(',').map((pair) => pair.split(':') as Choice) ?? []

/** Describes the first choice that these fields do not offer. Returns undefined if all are valid. */
export function findChoiceProblem(
  choices: readonly Choice[],
  fields: Readonly<Record<string, { options?: object | undefined }>>,
): { zh: string; en: string } | undefined {
  const unknown = choices.find(([key, option]) => !Object.hasOwn(fields[key]?.options ?? {}, option))?.join(':')
  if (unknown === undefined) return undefined
  return { zh: `本列表没有筛选项 ${unknown}，请重新选择。`, en: `This list has no filter ${unknown}. Choose another.` }
}
