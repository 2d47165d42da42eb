/** An office's own form as data, and its translation into the engine's fields. Users never write an expression. */
import type { CompiledCondition } from '../engine/compiledCondition.ts'
import { type Field, type Form, say } from '../engine/procedure.ts'

type FieldType = 'TEXT' | 'LONG_TEXT' | 'PHONE' | 'NUMBER' | 'DATE' | 'SINGLE' | 'MULTIPLE' | 'PHOTO' | 'FILE' | 'TABLE'
type ConditionTest = 'IS' | 'IS_NOT' | 'AT_LEAST' | 'AT_MOST'
type PrefillSource = 'NAME' | 'PHONE' | 'ORGANISATION' | 'SECRETARY' | 'MEMBER_COUNT' | 'TODAY'

export interface DesignColumn {
  /** Identifies the answer in every version, so that totals can follow it. */
  key: string
  label: string
  type: FieldType
  required: boolean
  options?: { key: string; label: string }[] | undefined
  /** Inclusive range of a number; by default 0 to `designLimits.number`. */
  min?: number | undefined
  max?: number | undefined
  decimals?: boolean | undefined
}

export interface DesignField extends DesignColumn {
  hint?: string | undefined
  columns?: DesignColumn[] | undefined
  prefill?: PrefillSource | undefined
  /** Compares an earlier field's answer with an option key or a number. The field is hidden while that answer is missing. */
  showIf?: { field: string; test: ConditionTest; value: string | number } | undefined
}

/** The values are explained in contract/administration/formDesign.ts. */
export interface FormDesign {
  title: string
  description: string
  audience: 'COLLECTION' | 'ORGANISATIONS' | 'MEMBERS' | 'ANYONE'
  repeatable: boolean
  anonymous: boolean
  sensitive: boolean
  approvals: ('OWN' | 'SUPERIOR' | 'OWNER')[]
  fields: DesignField[]
}

/** Maximum counts, and the largest number that can be entered. */
export const designLimits = { fields: 60, options: 50, columns: 10, approvals: 3, number: 999_999_999 }

/** Lists the comparisons that a condition can make with a field of this type. */
export function conditionTestsOf(type: FieldType): ConditionTest[] {
  if (type === 'NUMBER') return ['AT_LEAST', 'AT_MOST', 'IS', 'IS_NOT']
  return type === 'SINGLE' || type === 'MULTIPLE' ? ['IS', 'IS_NOT'] : []
}

const sourcesByType: Partial<Record<FieldType, PrefillSource[]>> = {
  TEXT: ['NAME', 'ORGANISATION', 'SECRETARY'],
  PHONE: ['PHONE'],
  NUMBER: ['MEMBER_COUNT'],
  DATE: ['TODAY'],
}

/** Lists the known values that can fill a field of this type. */
export const prefillSourcesOf = (type: FieldType): PrefillSource[] => sourcesByType[type] ?? []

const engineTypes: Record<FieldType, Omit<Field<CompiledCondition>, 'words'>> = {
  TEXT: { type: 'text' },
  LONG_TEXT: { type: 'text', long: true },
  PHONE: { type: 'text', telephone: true },
  NUMBER: { type: 'number' },
  DATE: { type: 'day' },
  SINGLE: { type: 'one of' },
  MULTIPLE: { type: 'some of' },
  PHOTO: { type: 'files', photos: true },
  FILE: { type: 'files' },
  TABLE: { type: 'table' },
}

const operators: Record<ConditionTest, string> = { IS: '==', IS_NOT: '!=', AT_LEAST: '>=', AT_MOST: '<=' }

function compileCondition({ showIf }: DesignField, earlier: readonly DesignField[]): CompiledCondition | undefined {
  const source = earlier.find(({ key }) => key === showIf?.field)
  if (showIf === undefined || source === undefined) return undefined
  const answer = ['.', ['id', 'answers'], source.key]
  const value = ['value', showIf.value]
  if (source.type === 'NUMBER') return ['&&', ['!=', answer, ['value', '']], [operators[showIf.test], answer, value]]
  const isSelected = [source.type === 'MULTIPLE' ? 'in' : '==', value, answer]
  return ['&&', ['>', ['size', answer], ['value', 0]], showIf.test === 'IS' ? isSelected : ['!_', isSelected]]
}

function compileField(field: DesignField, earlier: readonly DesignField[]): Field<CompiledCondition> {
  const { type, label, hint = '', options = [], columns = [], min = 0, max = designLimits.number } = field
  const when = compileCondition(field, earlier)
  return {
    words: say(label, label),
    ...engineTypes[type],
    ...(!field.required && { optional: true }),
    ...(hint !== '' && { why: say(hint, hint) }),
    ...(when !== undefined && { when }),
    ...(type === 'NUMBER' && { between: [min, max], ...(field.decimals === true && { fractions: true }) }),
    ...((type === 'SINGLE' || type === 'MULTIPLE') && {
      options: Object.fromEntries(options.map((option) => [option.key, say(option.label, option.label)])),
    }),
    ...(type === 'TABLE' && { columns: compileDesign({ fields: columns }) }),
  }
}

/** Builds the engine's form. It accepts an unfinished design, for the preview: a condition on a missing or later field is ignored. */
export const compileDesign = ({ fields }: Pick<FormDesign, 'fields'>): Form<CompiledCondition> =>
  Object.fromEntries(fields.map((field, index) => [field.key, compileField(field, fields.slice(0, index))]))
