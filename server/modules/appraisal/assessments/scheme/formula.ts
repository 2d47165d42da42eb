/**
 * Indicator formulas: a subset of CEL over one unit's facts. The CEL library only parses the text. This file evaluates arithmetic,
 * comparisons, logical operators, `? :`, `min` and `max`, so a formula ends quickly and cannot access other data. All numbers are floating
 * point: `1 / 2` is 0.5.
 */
import { Environment, ParseError } from '@marcbachmann/cel-js'
import { type Fact, facts, isFact } from '#contract/appraisal/facts'
import type { LocalizedText } from '#rules'

export type Figures = Readonly<Partial<Record<Fact, number>>>

/** An error in a formula, with a localized message (`says`) and the character range. */
export class Mistake extends Error {
  readonly says: LocalizedText
  readonly from: number
  readonly to: number

  constructor({ start, end }: Tree['range'], zh: string, en: string) {
    super(en)
    this.says = { zh, en }
    this.from = start
    this.to = Math.max(end, start + 1)
  }
}

interface Tree {
  op: string
  args: unknown
  range: { start: number; end: number }
}

/** True is 1 and false is 0. Division by zero gives NaN, which propagates. */
type Run = (figures: Figures) => number
type Gives = 'number' | 'yes/no'

const reader = new Environment({ limits: { maxAstNodes: 200, maxDepth: 20, maxCallArguments: 8 } })

const sums: Readonly<Record<string, (a: number, b: number) => number>> = {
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

function read(formula: string): Tree {
  try {
    return reader.parse(formula).ast
  } catch (error) {
    if (!(error instanceof ParseError)) throw error
    if (error.code === 'limit_exceeded')
      throw new Mistake({ start: 0, end: formula.length }, '公式太复杂，请拆成几个指标。', 'Too intricate; make several indicators of it.')
    const start = Math.min(error.range?.start ?? 0, formula.length)
    const [range, sign] = [{ start, end: start + 1 }, formula[start]]
    if (sign === undefined) throw new Mistake(range, '公式还没有写完。', 'The formula is not finished.')
    const plain = { '÷': '/', '×': '*', '=': '==' }[sign] ?? sign.normalize('NFKC')
    throw plain === sign
      ? new Mistake(range, `这里不该是“${sign}”。`, `“${sign}” does not belong here.`)
      : new Mistake(range, `请把“${sign}”写成“${plain}”。`, `Write “${plain}” for “${sign}”.`)
  }
}

function unknownName({ range }: Tree, name: string): Mistake {
  const meant = facts.find((fact) => fact.toLowerCase().startsWith(name.toLowerCase().slice(0, Math.max(name.length - 2, 3))))
  return meant === undefined
    ? new Mistake(range, `没有“${name}”这项记录，请从列表里选。`, `There is no fact “${name}”; choose one from the list.`)
    : new Mistake(range, `没有“${name}”这项记录，是不是 ${meant}？`, `There is no fact “${name}”; is it ${meant}?`)
}

function refusal({ op, args, range }: Tree): Mistake {
  if (op === 'rcall' && loops.includes((args as [string])[0]))
    return new Mistake(range, '公式里不能有循环，请直接用记录的数目。', 'A formula does not loop; use the number of a fact.')
  if (['.', '.?', '[]', '[?]'].includes(op))
    return new Mistake(
      range,
      '公式只读被考核单位自己的记录，不能读别的单位。',
      'A formula reads the unit’s own records, and no other unit.',
    )
  return new Mistake(range, '这里只能用数字、记录、加减乘除、比较、min 和 max。', 'Only numbers, facts, + - * /, comparisons, min and max.')
}

function made(tree: Tree): [Gives, Run] {
  const { op, args } = tree
  const [a, b, c] = (Array.isArray(args) ? args : [args]) as [Tree, Tree, Tree]
  const [sum, comparison] = [sums[op], comparisons[op]]
  if (sum !== undefined || comparison !== undefined) {
    const [one, other] = [as('number', a), as('number', b)]
    const work = sum ?? ((x: number, y: number) => (Number.isNaN(x) || Number.isNaN(y) ? NaN : Number(comparison?.(x, y))))
    return [sum === undefined ? 'yes/no' : 'number', (figures) => work(one(figures), other(figures))]
  }
  if (op === 'value' && ['bigint', 'number', 'boolean'].includes(typeof args))
    return [typeof args === 'boolean' ? 'yes/no' : 'number', () => Number(args)]
  if (op === 'id') {
    const name = String(args)
    if (!isFact(name)) throw unknownName(tree, name)
    return ['number', (figures) => figures[name] ?? 0]
  }
  if (op === '-_' || op === '!_') {
    const gives = op === '-_' ? 'number' : 'yes/no'
    const inner = as(gives, a)
    return [gives, (figures) => (op === '-_' ? 0 : 1) - inner(figures)]
  }
  if (op === '&&' || op === '||') {
    const [both, decides] = [[as('yes/no', a), as('yes/no', b)], op === '&&' ? 0 : 1]
    // As in CEL: if one operand decides the result, a division by zero in the other is ignored.
    return ['yes/no', (figures) => (both.some((run) => run(figures) === decides) ? decides : Math.max(...both.map((run) => run(figures))))]
  }
  if (op === '?:') {
    const [when, [gives, then]] = [as('yes/no', a), made(b)]
    const ways = [as(gives, c), then]
    return [gives, (figures) => ways[when(figures)]?.(figures) ?? NaN]
  }
  const [name, given] = op === 'call' ? (args as [string, Tree[]]) : []
  if ((name !== 'min' && name !== 'max') || given === undefined || given.length === 0) throw refusal(tree)
  const among = given.map((each) => as('number', each))
  return ['number', (figures) => Math[name](...among.map((run) => run(figures)))]
}

function as(wanted: Gives, tree: Tree): Run {
  const [gives, run] = made(tree)
  if (gives === wanted) return run
  throw wanted === 'number'
    ? new Mistake(tree.range, '这里应当是数字，不是“是否”。', 'A number is needed here, not a yes or no.')
    : new Mistake(tree.range, '这里应当是“是否”，如 lectures == 0。', 'A yes or no is needed here, such as lectures == 0.')
}

/**
 * Compiles a formula.
 * @returns a function that evaluates it; true is 1, and division by zero gives null
 * @throws `Mistake` if the formula is invalid
 */
export function compile(formula: string, gives: Gives): (figures: Figures) => number | null {
  const run = as(gives, read(formula))
  return (figures) => {
    const value = run(figures)
    return Number.isFinite(value) ? value : null
  }
}
