/** Checks that an assessment asks units for no data already on record and for no new material. Source: 国办函〔2026〕12号. */
import { z } from 'zod'
import { operations } from '#contract'
import { assessed, type Indicator, type Scheme } from '#contract/appraisal/assessments'
import { factsIn } from '#contract/appraisal/facts'
import type { Operation } from '#contract/operation'
import type { BurdenMeter } from '#contract/appraisal/schemes'

const materialRequestPattern =
  /上传(?!下达)|截图|截屏|填报|报送|(提交|提供|另交|附上)[^，。；]{0,12}?(材料|台账|照片|图片|视频|报告|报表|表格|佐证|证明)|\bupload|\bscreenshot|\b(submit|hand in|send in)\b/gi
/** Matches a negation earlier in the same clause. */
const negationPattern = /(不用|不必|无需|无须|不得|不要求|\bno\b|\bnot\b|\bnever\b)[^，。；,.;]*$/i

/** Returns each text of an indicator with its field name. */
export const indicatorTexts = ({ name, about = '', rubric = [] }: z.output<typeof Indicator>): [field: string, text: string][] => [
  ['name', name],
  ['about', about],
  ...rubric.map(({ words }): [string, string] => ['rubric', words]),
]

/** Finds the first match in the text that is not negated. For example, "no upload" is not a request to upload. */
export const findUnnegatedMatch = (text: string, pattern = materialRequestPattern): RegExpExecArray | undefined =>
  text.matchAll(pattern).find(({ index }) => !negationPattern.test(text.slice(0, index)))

interface JsonSchema {
  type?: string
  format?: string
  properties?: Record<string, JsonSchema>
  additionalProperties?: JsonSchema | boolean
  items?: JsonSchema
  anyOf?: JsonSchema[]
  oneOf?: JsonSchema[]
}

function leafFields(shape: JsonSchema, name: string): { name: string; shape: JsonSchema }[] {
  const { properties = {}, additionalProperties: others, items, anyOf = [], oneOf = [] } = shape
  const inner = [items ?? [], typeof others === 'object' ? others : [], anyOf, oneOf]
    .flat()
    .map((each): [string, JsonSchema] => [name, each])
  if (shape.type === 'object' || inner.length > 0)
    return [...Object.entries(properties), ...inner].flatMap(([key, each]) => leafFields(each, key))
  return shape.type === 'null' ? [] : [{ name, shape }]
}

/** False for fields that the page fills in automatically: IDs and version numbers. */
const isUserEntered = ({ name, shape }: { name: string; shape: JsonSchema }) =>
  /file/i.test(name) || (shape.format !== 'uuid' && !['version', 'number', 'edition', 'turn'].includes(name))

/** Returns one flag per field that a unit can submit: true for a number or file, which would duplicate the records; false otherwise. */
export const classifyUnitFields = (among: readonly Operation[]): boolean[] =>
  among
    .filter(({ path, access }) => path.startsWith(assessed.path) || ('may' in access && access.may === assessed.access.may))
    .flatMap(({ body, bodyType }) => {
      if (bodyType === 'bytes') return [true]
      const fields = body === undefined ? [] : leafFields(z.toJSONSchema(body, { io: 'input', unrepresentable: 'any' }) as JsonSchema, '')
      return fields
        .filter(isUserEntered)
        .map(({ name, shape }) => /file/i.test(name) || shape.type === 'number' || shape.type === 'integer')
    })

let cachedUnitFields: boolean[] | undefined

export function measureBurden({ indicators }: z.output<typeof Scheme>): z.output<typeof BurdenMeter> {
  cachedUnitFields ??= classifyUnitFields(operations)
  const materialRequests = indicators.filter((each) =>
    indicatorTexts(each).some(([, text]) => findUnnegatedMatch(text) !== undefined),
  ).length
  return {
    twice: cachedUnitFields.filter(Boolean).length + materialRequests,
    fields: cachedUnitFields.length + materialRequests,
    read: new Set(indicators.flatMap(({ formula }) => factsIn(formula))).size,
  }
}
