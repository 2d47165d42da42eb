/**
 * Compiles the conditions that officials write in CEL, and type-checks them against the forms. Regular expressions and loops are forbidden,
 * so evaluation is always fast. The result is the tree that `compiledCondition.ts` evaluates.
 */
import { Environment } from '@marcbachmann/cel-js'
import type { LocalizedText } from '#rules'
import type { CompiledCondition } from './compiledCondition.ts'
import type { Condition, Field, Form, Procedure, Step } from './procedure.ts'
import type { Register } from './register.ts'

/** `person` and `member` are omitted on purpose: a condition may depend on a person's age, but not on their identity. */
const celOf: Partial<Record<Field['type'], string>> = {
  text: 'string',
  number: 'double',
  money: 'double',
  day: 'string',
  year: 'string',
  'yes/no': 'bool',
  'one of': 'string',
  'some of': 'list<string>',
}

interface Node {
  op: string
  args: unknown
  range: { start: number; end: number }
}

const operators = ['||', '&&', '!_', '-_', '?:', '==', '!=', '<', '<=', '>', '>=', '+', '-', '*', '/', 'in', 'id', '.', 'value', 'list']
const functions = ['size', 'startsWith', 'contains']

export interface Trouble {
  says: LocalizedText
  /** Start of the error in the condition text, as a character offset. */
  from: number
  to: number
}

export interface Checked {
  troubles: readonly Trouble[]
  /** The fields that the condition reads. */
  fields: ReadonlySet<string>
  carried: CompiledCondition
}

const nothing = { fields: new Set<string>(), carried: ['value', false] as const }

const notHere = (what: string): LocalizedText => ({ zh: `这里不能用“${what}”`, en: `“${what}” is not used here` })

/** Creates a function that checks and compiles conditions against the fields of these forms. */
export function checker(forms: Readonly<Record<string, Form>>): (condition: Condition, gives?: 'bool' | 'double') => Checked {
  const schema: Record<string, string> = {}
  for (const [key, { type }] of Object.values(forms).flatMap((form) => Object.entries(form))) {
    const known = celOf[type]
    if (known !== undefined) schema[key] = known
  }
  const environment = new Environment({
    limits: { maxAstNodes: 200, maxDepth: 20, maxListElements: 200, maxMapEntries: 0, maxCallArguments: 4 },
  }).registerVariable({ name: 'answers', schema } as never)
  return (condition, gives = 'bool') => check(environment, condition, gives)
}

function check(environment: Environment, condition: Condition, gives: 'bool' | 'double'): Checked {
  const found = environment.check(condition) as { valid: boolean; type?: string; error?: { summary?: string; range?: Node['range'] } }
  if (!found.valid) {
    const { summary = 'a mistake', range = { start: 0, end: condition.length } } = found.error ?? {}
    return { troubles: [{ says: { zh: `写法有误：${summary}`, en: summary }, from: range.start, to: range.end }], ...nothing }
  }
  const troubles: Trouble[] = []
  const fields = new Set<string>()
  const tree = environment.parse(condition).ast as unknown as Node
  const carry = (node: Node): CompiledCondition => {
    const { op, args, range } = node
    const parts = (Array.isArray(args) ? args : [args]) as [Node, Node, Node]
    const say = (what: string) => void troubles.push({ says: notHere(what), from: range.start, to: range.end })
    if (op === 'call' || op === 'rcall') {
      const [name, ...rest] = args as [string, ...unknown[]]
      if (!functions.includes(name)) say(name)
      return [name, ...(rest.flat() as Node[]).map(carry)]
    }
    if (!operators.includes(op)) {
      say(op)
      return nothing.carried
    }
    if (op === 'value') return ['value', typeof args === 'bigint' ? Number(args) : args]
    if (op === 'id') return ['id', args]
    if (op === '.') {
      const field = parts[1] as unknown as string
      fields.add(field)
      return ['.', carry(parts[0]), field]
    }
    return [op, ...parts.map(carry)]
  }
  const carried = carry(tree)
  if (found.type !== gives) {
    const [zh, en] = gives === 'bool' ? ['“是”或“否”', 'yes or no'] : ['数字', 'a number']
    troubles.push({ says: { zh: `结果应当是${zh}`, en: `it gives ${found.type}, not ${en}` }, from: 0, to: condition.length })
  }
  return { troubles, fields, carried }
}

const each = <From, To>(all: Readonly<Record<string, From>>, make: (one: From) => To) =>
  Object.fromEntries(Object.entries(all).map(([key, one]) => [key, make(one)]))

/** Creates the compile functions for these forms. They throw an Error with the position of the first mistake in a condition. */
function carrying(code: string, forms: Readonly<Record<string, Form>>) {
  const checked = checker(forms)
  const carry = (condition: Condition, gives?: 'double'): CompiledCondition => {
    const { troubles, carried } = checked(condition, gives)
    const [first] = troubles
    if (first !== undefined) throw new Error(`${code}: ${pointAt(condition, first)}`)
    return carried
  }
  const field = ({ when, must, reckoned, ...rest }: Field): Field<CompiledCondition> => ({
    ...rest,
    ...(reckoned === undefined ? {} : { reckoned: carry(reckoned, 'double') }),
    ...(when === undefined ? {} : { when: carry(when) }),
    ...(must === undefined ? {} : { must: { ...must, hold: carry(must.hold) } }),
  })
  return { carry, form: (fields: Form): Form<CompiledCondition> => each(fields, field) }
}

/**
 * Compiles all conditions of a procedure.
 * @throws Error with the position of the first mistake in a condition
 */
export function compile(procedure: Procedure): Procedure<CompiledCondition> {
  const { carry, form } = carrying(procedure.code, procedure.forms)
  const step = ({ when, whenBy, to, ...rest }: Step): Step<CompiledCondition> => ({
    ...rest,
    ...(whenBy === undefined ? {} : { whenBy: each(whenBy, carry) }),
    ...(when === undefined ? {} : { when: carry(when) }),
    to: typeof to === 'string' ? to : to.map((way) => ({ to: way.to, ...(way.when === undefined ? {} : { when: carry(way.when) }) })),
  })
  return { ...procedure, forms: each(procedure.forms, form), steps: each(procedure.steps, step) }
}

/** Compiles all conditions of a register. */
export const compileRegister = (declared: Register): Register<CompiledCondition> => ({
  ...declared,
  fields: carrying(declared.code, { fields: declared.fields }).form(declared.fields),
})

/** Formats an error and marks its position: `answers.age >»= 60«: …`. */
export const pointAt = (condition: Condition, { says, from, to }: Trouble): string =>
  `${condition.slice(0, from)}»${condition.slice(from, to)}«${condition.slice(to)}: ${says.en}`
