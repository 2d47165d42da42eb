/**
 * Indicator formulas: a subset of CEL over one unit's facts. The CEL library only parses the text. This file evaluates arithmetic,
 * comparisons, logical operators, `? :`, `min` and `max`, so a formula ends quickly and cannot access other data. All numbers are floating
 * point: `1 / 2` is 0.5.
 */
import { Environment, ParseError } from '@marcbachmann/cel-js'
import { type Fact, facts, isFact } from '#contract/appraisal/facts'
import type { LocalizedText } from '#rules'

export type FactCounts = Readonly<Partial<Record<Fact, number>>>

/** An error in a formula, with a localized message (`says`) and the character range. */
export class FormulaError extends Error {
  readonly says: LocalizedText
  readonly from: number
  readonly to: number

  constructor({ start, end }: AstNode['range'], zh: string, en: string) {
    super(en)
    this.says = { zh, en }
    this.from = start
    this.to = Math.max(end, start + 1)
  }
}

interface AstNode {
  op: string
  args: unknown
  range: { start: number; end: number }
}

/** True is 1 and false is 0. Division by zero gives NaN, which propagates. */
type Evaluator = (figures: FactCounts) => number
type ResultType = 'number' | 'yes/no'

const parser = new Environment({ limits: { maxAstNodes: 200, maxDepth: 20, maxCallArguments: 8 } })

const arithmetic: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => (b === 0 ? NaN : a / b),
}
const comparisons: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
}
const loops = ['all', 'exists', 'exists_one', 'map', 'filter', 'bind']

function parseFormula(formula: string): AstNode {
  try {
    return parser.parse(formula).ast
  } catch (error) {
    if (!(error instanceof ParseError)) throw error
    if (error.code === 'limit_exceeded')
      throw new FormulaError(
        { start: 0, end: formula.length },
        '公式过于复杂，请拆分为多个指标。',
        'The formula is too complex. Split it into several indicators.',
      )
    const start = Math.min(error.range?.start ?? 0, formula.length)
    const [range, sign] = [{ start, end: start + 1 }, formula[start]]
    if (sign === undefined) throw new FormulaError(range, '公式不完整。', 'The formula is incomplete.')
    const name = /^\p{Script=Han}{2,}/u.exec(formula.slice(start))?.[0]
    if (name !== undefined) throw unknownFactError({ range: { start, end: start + name.length } }, name)
    const plain = { '÷': '/', '×': '*', '=': '==' }[sign] ?? sign.normalize('NFKC')
    throw plain === sign
      ? new FormulaError(range, `此处不能使用“${sign}”。`, `Unexpected “${sign}”.`)
      : new FormulaError(range, `请将“${sign}”改为“${plain}”。`, `Replace “${sign}” with “${plain}”.`)
  }
}

function unknownFactError({ range }: Pick<AstNode, 'range'>, name: string): FormulaError {
  const suggestion = facts.find((fact) => fact.toLowerCase().startsWith(name.toLowerCase().slice(0, Math.max(name.length - 2, 3))))
  return suggestion === undefined
    ? new FormulaError(range, `数据项“${name}”不存在，请从列表中选择。`, `Unknown data item “${name}”. Select one from the list.`)
    : new FormulaError(range, `数据项“${name}”不存在，是否为 ${suggestion}？`, `Unknown data item “${name}”. Did you mean ${suggestion}?`)
}

function unsupportedSyntaxError({ op, args, range }: AstNode): FormulaError {
  if (op === 'rcall' && loops.includes((args as [string])[0]))
    return new FormulaError(range, '公式不支持循环，请直接使用数据项。', 'Loops are not supported. Use a data item directly.')
  if (['.', '.?', '[]', '[?]'].includes(op))
    return new FormulaError(range, '公式仅可引用被考核单位自身的数据。', 'A formula can only use the assessed unit’s data.')
  return new FormulaError(
    range,
    '仅支持数字、数据项、四则运算、比较、min 和 max。',
    'Use only numbers, data items, + - * /, comparisons, min and max.',
  )
}

function compileNode(tree: AstNode): [ResultType, Evaluator] {
  const { op, args } = tree
  const [a, b, c] = (Array.isArray(args) ? args : [args]) as [AstNode, AstNode, AstNode]
  const [sum, comparison] = [arithmetic[op], comparisons[op]]
  if (sum !== undefined || comparison !== undefined) {
    const [left, right] = [compileAs('number', a), compileAs('number', b)]
    const work = sum ?? ((x: number, y: number) => (Number.isNaN(x) || Number.isNaN(y) ? NaN : Number(comparison?.(x, y))))
    return [sum === undefined ? 'yes/no' : 'number', (figures) => work(left(figures), right(figures))]
  }
  if (op === 'value' && ['bigint', 'number', 'boolean'].includes(typeof args))
    return [typeof args === 'boolean' ? 'yes/no' : 'number', () => Number(args)]
  if (op === 'id') {
    const name = String(args)
    if (!isFact(name)) throw unknownFactError(tree, name)
    return ['number', (figures) => figures[name] ?? 0]
  }
  if (op === '-_' || op === '!_') {
    const resultType = op === '-_' ? 'number' : 'yes/no'
    const inner = compileAs(resultType, a)
    return [resultType, (figures) => (op === '-_' ? 0 : 1) - inner(figures)]
  }
  if (op === '&&' || op === '||') {
    const [both, decides] = [[compileAs('yes/no', a), compileAs('yes/no', b)], op === '&&' ? 0 : 1]
    // As in CEL: if one operand decides the result, a division by zero in the other is ignored.
    return ['yes/no', (figures) => (both.some((run) => run(figures) === decides) ? decides : Math.max(...both.map((run) => run(figures))))]
  }
  if (op === '?:') {
    const [when, [resultType, then]] = [compileAs('yes/no', a), compileNode(b)]
    const branches = [compileAs(resultType, c), then]
    return [resultType, (figures) => branches[when(figures)]?.(figures) ?? NaN]
  }
  const [name, given] = op === 'call' ? (args as [string, AstNode[]]) : []
  if ((name !== 'min' && name !== 'max') || given === undefined || given.length === 0) throw unsupportedSyntaxError(tree)
  const operands = given.map((each) => compileAs('number', each))
  return ['number', (figures) => Math[name](...operands.map((run) => run(figures)))]
}

function compileAs(wanted: ResultType, tree: AstNode): Evaluator {
  const [resultType, run] = compileNode(tree)
  if (resultType === wanted) return run
  throw wanted === 'number'
    ? new FormulaError(tree.range, '此处应为数值，不能为判断条件。', 'Expected a number, not a condition.')
    : new FormulaError(tree.range, '此处应为判断条件，如 lectures == 0。', 'Expected a condition, such as lectures == 0.')
}

/**
 * Compiles a formula.
 * @returns a function that evaluates it; true is 1, and division by zero gives null
 * @throws `FormulaError` if the formula is invalid
 */
export function compileFormula(formula: string, resultType: ResultType): (figures: FactCounts) => number | null {
  const run = compileAs(resultType, parseFormula(formula))
  return (figures) => {
    const value = run(figures)
    return Number.isFinite(value) ? value : null
  }
}
