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
const celTypes: Partial<Record<Field['type'], string>> = {
  text: 'string',
  number: 'double',
  money: 'double',
  day: 'string',
  year: 'string',
  'yes/no': 'bool',
  'one of': 'string',
  'some of': 'list<string>',
}

interface CelNode {
  op: string
  args: unknown
  range: { start: number; end: number }
}

const operators = ['||', '&&', '!_', '-_', '?:', '==', '!=', '<', '<=', '>', '>=', '+', '-', '*', '/', 'in', 'id', '.', 'value', 'list']
const functions = ['size', 'startsWith', 'contains']

export interface ConditionError {
  says: LocalizedText
  /** Start of the error in the condition text, as a character offset. */
  from: number
  to: number
}

export interface ConditionCheckResult {
  troubles: readonly ConditionError[]
  /** The fields that the condition reads. */
  fields: ReadonlySet<string>
  carried: CompiledCondition
}

const emptyResult = { fields: new Set<string>(), carried: ['value', false] as const }

const unsupportedMessage = (what: string): LocalizedText => ({ zh: `不支持“${what}”`, en: `“${what}” is not supported` })

/** Creates a function that checks and compiles conditions against the fields of these forms. */
export function createConditionChecker(
  forms: Readonly<Record<string, Form>>,
): (condition: Condition, resultType?: 'bool' | 'double') => ConditionCheckResult {
  const schema: Record<string, string> = {}
  for (const [key, { type }] of Object.values(forms).flatMap((form) => Object.entries(form))) {
    const celType = celTypes[type]
    if (celType !== undefined) schema[key] = celType
  }
  const environment = new Environment({
    limits: { maxAstNodes: 200, maxDepth: 20, maxListElements: 200, maxMapEntries: 0, maxCallArguments: 4 },
  }).registerVariable({ name: 'answers', schema } as never)
  return (condition, resultType = 'bool') => checkCondition(environment, condition, resultType)
}

function checkCondition(environment: Environment, condition: Condition, resultType: 'bool' | 'double'): ConditionCheckResult {
  const result = environment.check(condition) as { valid: boolean; type?: string; error?: { summary?: string; range?: CelNode['range'] } }
  if (!result.valid) {
    const { summary = 'a mistake', range = { start: 0, end: condition.length } } = result.error ?? {}
    return { troubles: [{ says: { zh: `语法错误：${summary}`, en: summary }, from: range.start, to: range.end }], ...emptyResult }
  }
  const troubles: ConditionError[] = []
  const fields = new Set<string>()
  const tree = environment.parse(condition).ast as unknown as CelNode
  const compileNode = (node: CelNode): CompiledCondition => {
    const { op, args, range } = node
    const parts = (Array.isArray(args) ? args : [args]) as [CelNode, CelNode, CelNode]
    const reportUnsupported = (what: string) => void troubles.push({ says: unsupportedMessage(what), from: range.start, to: range.end })
    if (op === 'call' || op === 'rcall') {
      const [name, ...rest] = args as [string, ...unknown[]]
      if (!functions.includes(name)) reportUnsupported(name)
      return [name, ...(rest.flat() as CelNode[]).map(compileNode)]
    }
    if (!operators.includes(op)) {
      reportUnsupported(op)
      return emptyResult.carried
    }
    if (op === 'value') return ['value', typeof args === 'bigint' ? Number(args) : args]
    if (op === 'id') return ['id', args]
    if (op === '.') {
      const field = parts[1] as unknown as string
      fields.add(field)
      return ['.', compileNode(parts[0]), field]
    }
    return [op, ...parts.map(compileNode)]
  }
  const carried = compileNode(tree)
  if (result.type !== resultType) {
    const [zh, en] = resultType === 'bool' ? ['“是”或“否”', 'yes or no'] : ['数字', 'a number']
    troubles.push({ says: { zh: `结果应为${zh}`, en: `expected ${en}, got ${result.type}` }, from: 0, to: condition.length })
  }
  return { troubles, fields, carried }
}

const mapValues = <From, To>(all: Readonly<Record<string, From>>, make: (one: From) => To) =>
  Object.fromEntries(Object.entries(all).map(([key, one]) => [key, make(one)]))

/** Creates the compile functions for these forms. They throw an Error with the position of the first mistake in a condition. */
function createCompiler(code: string, forms: Readonly<Record<string, Form>>) {
  const checked = createConditionChecker(forms)
  const carry = (condition: Condition, resultType?: 'double'): CompiledCondition => {
    const { troubles, carried } = checked(condition, resultType)
    const [first] = troubles
    if (first !== undefined) throw new Error(`${code}: ${formatConditionError(condition, first)}`)
    return carried
  }
  const field = ({ when, must, reckoned, columns, ...rest }: Field): Field<CompiledCondition> => ({
    ...rest,
    ...(reckoned === undefined ? {} : { reckoned: carry(reckoned, 'double') }),
    ...(columns === undefined ? {} : { columns: mapValues(columns, field) }),
    ...(when === undefined ? {} : { when: carry(when) }),
    ...(must === undefined ? {} : { must: { ...must, hold: carry(must.hold) } }),
  })
  return { carry, form: (fields: Form): Form<CompiledCondition> => mapValues(fields, field) }
}

/**
 * Compiles all conditions of a procedure.
 * @throws Error with the position of the first mistake in a condition
 */
export function compileProcedure(procedure: Procedure): Procedure<CompiledCondition> {
  const { carry, form } = createCompiler(procedure.code, procedure.forms)
  const step = ({ when, whenBy, to, ...rest }: Step): Step<CompiledCondition> => ({
    ...rest,
    ...(whenBy === undefined ? {} : { whenBy: mapValues(whenBy, carry) }),
    ...(when === undefined ? {} : { when: carry(when) }),
    to:
      typeof to === 'string'
        ? to
        : to.map((target) => ({ to: target.to, ...(target.when === undefined ? {} : { when: carry(target.when) }) })),
  })
  return { ...procedure, forms: mapValues(procedure.forms, form), steps: mapValues(procedure.steps, step) }
}

/** Compiles all conditions of a register. */
export const compileRegister = (declared: Register): Register<CompiledCondition> => ({
  ...declared,
  fields: createCompiler(declared.code, { fields: declared.fields }).form(declared.fields),
})

/** Formats an error and marks its position: `answers.age >»= 60«: …`. */
export const formatConditionError = (condition: Condition, { says, from, to }: ConditionError): string =>
  `${condition.slice(0, from)}»${condition.slice(from, to)}«${condition.slice(to)}: ${says.en}`
