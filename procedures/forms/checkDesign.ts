/** Finds the faults that prevent a design from being published. The designer and the server show the same messages. */
import type { LocalizedText } from '#rules'
import { conditionTestsOf, type DesignField, designLimits, type FormDesign, prefillSourcesOf } from './design.ts'

export interface DesignFault {
  /** Within the design, such as `title` or `fields.2.options.0.label`. */
  path: string
  sentence: LocalizedText
}

type Faults = Generator<DesignFault>

const fault = (path: string, zh: string, en: string): DesignFault => ({ path, sentence: { zh, en } })

/** Offline sync rewrites values under these keys as timestamps. */
const reservedKeys = ['at', 'deviceAt']
const columnTypes = ['TEXT', 'PHONE', 'NUMBER', 'DATE', 'SINGLE']

function* checkNames(items: readonly Pick<DesignField, 'key' | 'label'>[], path: string): Faults {
  for (const [index, { key, label }] of items.entries()) {
    const earlier = items.slice(0, index)
    if (key in {} || reservedKeys.includes(key) || earlier.some((other) => other.key === key))
      yield fault(`${path}.${index}.key`, '标识重复或不可用，请删除后重新添加', 'This key is taken. Remove the item and add it again')
    if (label.trim() === '') yield fault(`${path}.${index}.label`, '请填写名称', 'Enter a label')
    else if (earlier.some((other) => other.label.trim() === label.trim()))
      yield fault(`${path}.${index}.label`, `名称“${label}”重复，请修改`, `“${label}” is used twice. Change one`)
  }
}

function* checkRange({ min = 0, max = designLimits.number, decimals }: DesignField, path: string): Faults {
  for (const [name, value] of Object.entries({ min, max })) {
    if (value < 0 || value > designLimits.number)
      yield fault(`${path}.${name}`, `请输入0至${designLimits.number}之间的数字`, `Enter a number from 0 to ${designLimits.number}`)
    else if (decimals !== true && !Number.isInteger(value))
      yield fault(`${path}.${name}`, '请输入整数，或允许填写小数', 'Enter a whole number, or allow decimals')
  }
  if (min > max) yield fault(`${path}.max`, '最大值不能小于最小值', 'The maximum cannot be less than the minimum')
}

function* checkCondition({ showIf }: DesignField, earlier: readonly DesignField[], path: string): Faults {
  if (showIf === undefined) return
  const { field, test, value } = showIf
  const source = earlier.find(({ key }) => key === field)
  if (source === undefined || !conditionTestsOf(source.type).includes(test)) {
    yield fault(path, '显示条件须引用排在前面的单选、多选或数字字段，请重新设置', 'Base the condition on an earlier choice or number field')
    return
  }
  const { type, label, options = [], min = 0, max = designLimits.number } = source
  const isPossible =
    type === 'NUMBER' ? typeof value === 'number' && value >= min && value <= max : options.some(({ key }) => key === value)
  if (!isPossible) yield fault(path, `条件值不在“${label}”的可填范围内，请重新设置`, `“${label}” cannot have this value. Choose another`)
}

function* checkFields(fields: readonly DesignField[], published: readonly DesignField[], listPath: string): Faults {
  if (fields.length === 0) yield fault(listPath, '请至少添加一个字段', 'Add at least one field')
  yield* checkNames(fields, listPath)
  for (const [index, field] of fields.entries()) {
    const { type, options = [], columns = [], prefill } = field
    const path = `${listPath}.${index}`
    const before = published.filter(({ key }) => key === field.key)
    if (before.some((other) => other.type !== type))
      yield fault(
        `${path}.type`,
        '已发布字段不能更改类型，请删除后添加新字段',
        'A published field keeps its type. Remove it and add a new field',
      )
    if (prefill !== undefined && !prefillSourcesOf(type).includes(prefill))
      yield fault(`${path}.prefill`, '自动填写的内容与字段类型不符，请重新选择', 'This value does not fit the field type. Choose another')
    yield* checkCondition(field, fields.slice(0, index), `${path}.showIf`)
    if (type === 'NUMBER') yield* checkRange(field, path)
    if (type === 'SINGLE' || type === 'MULTIPLE') {
      if (options.length < 2) yield fault(`${path}.options`, '请至少设置两个选项', 'Add at least two options')
      yield* checkNames(options, `${path}.options`)
    }
    if (type !== 'TABLE') continue
    const unsupported = columns.findIndex((column) => !columnTypes.includes(column.type))
    if (unsupported >= 0)
      yield fault(
        `${path}.columns.${unsupported}.type`,
        '表格列仅支持单行文本、电话、数字、日期和单选',
        'A column must be text, phone, number, date or single choice',
      )
    else
      yield* checkFields(
        columns,
        before.flatMap((other) => other.columns ?? []),
        `${path}.columns`,
      )
  }
}

function* checkAnonymity({ audience, approvals, fields }: FormDesign): Faults {
  if (audience === 'COLLECTION' || audience === 'ORGANISATIONS')
    yield fault('anonymous', '以单位名义填写的表单不能匿名', 'A form that organisations answer cannot be anonymous')
  if (approvals.length > 0)
    yield fault('approvals', '匿名问卷不能设置审批，请删除审批环节', 'Remove the approvals from an anonymous survey')
  for (const [index, { type, prefill, columns = [] }] of fields.entries()) {
    if (prefill !== undefined)
      yield fault(`fields.${index}.prefill`, '匿名问卷不能自动填写，请取消', 'Remove prefilled values from an anonymous survey')
    if (['PHOTO', 'FILE', 'PHONE'].includes(type) || columns.some((column) => column.type === 'PHONE'))
      yield fault(
        `fields.${index}.type`,
        '匿名问卷不能收集电话、图片和附件，请删除该字段',
        'An anonymous survey cannot ask for phone numbers, photos or files. Remove this field',
      )
  }
}

function* checkSettings(design: FormDesign, published: readonly FormDesign[]): Faults {
  const { title, audience, approvals } = design
  if (title.trim() === '') yield fault('title', '请填写表单名称', 'Enter a title')
  // Without an approval, this would be a collection that avoids the burden review.
  if (audience === 'ORGANISATIONS' && approvals.length === 0)
    yield fault(
      'approvals',
      '请至少设置一个审批环节；向下级收集信息请选择“下级单位报送”',
      'Add an approval. To collect information, choose “Reports from lower units”',
    )
  if (audience === 'ANYONE' && approvals.some((approver) => approver !== 'OWNER'))
    yield fault('approvals', '群众填写的表单仅可由发布单位审批', 'Only the publishing office can approve replies from residents')
  if (new Set(approvals).size < approvals.length) yield fault('approvals', '审批环节重复，请删除', 'Remove the repeated approval')
  for (const name of ['audience', 'anonymous', 'sensitive'] as const)
    if (published.some((version) => version[name] !== design[name]))
      yield fault(name, '该设置发布后不能更改，请复制新建表单', 'This setting is fixed once published. Copy the form instead')
  if (design.anonymous) yield* checkAnonymity(design)
}

/**
 * Lists every fault of a design. Lengths and counts are limited by the contract's schema.
 * @param published the form's earlier versions, whose replies must still add up with the new ones
 */
export const checkDesign = (design: FormDesign, published: readonly FormDesign[] = []): DesignFault[] => [
  ...checkSettings(design, published),
  ...checkFields(
    design.fields,
    published.flatMap(({ fields }) => fields),
    'fields',
  ),
]
