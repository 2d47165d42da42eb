/** An expression tree compiled from CEL text by conditions.ts. The phone and the server both evaluate it without the CEL library. */
export type CompiledCondition = readonly [op: string, ...args: unknown[]]

type Variables = Readonly<Record<string, unknown>>

const binaryOperators: Readonly<Record<string, (a: never, b: never) => unknown>> = {
  '==': (a: unknown, b: unknown) => a === b,
  '!=': (a: unknown, b: unknown) => a !== b,
  '<': (a: number, b: number) => a < b,
  '<=': (a: number, b: number) => a <= b,
  '>': (a: number, b: number) => a > b,
  '>=': (a: number, b: number) => a >= b,
  '+': (a: number, b: number) => a + b,
  '-': (a: number, b: number) => a - b,
  '*': (a: number, b: number) => a * b,
  '/': (a: number, b: number) => a / b,
  in: (a: unknown, b: readonly unknown[]) => b.includes(a),
  startsWith: (a: string, b: string) => a.startsWith(b),
  contains: (a: string, b: string) => a.includes(b),
}

/**
 * Evaluates an expression tree. A comparison with a missing answer gives undefined, which does not count as true.
 * @throws Error on an operation that `conditions.ts` does not produce
 */
export function evaluateExpression(node: CompiledCondition, variables: Variables): unknown {
  const [op, a, b, c] = node as readonly [string, CompiledCondition, CompiledCondition, CompiledCondition]
  const evaluate = (part: CompiledCondition) => evaluateExpression(part, variables)
  const operator = binaryOperators[op]
  if (operator !== undefined) {
    const [left, right] = [evaluate(a), evaluate(b)]
    return left === undefined || right === undefined ? undefined : operator(left as never, right as never)
  }
  switch (op) {
    case 'value':
      return a
    case 'id':
      return variables[a as unknown as string]
    case '.':
      return (evaluate(a) as Variables | undefined)?.[b as unknown as string] ?? undefined
    case 'list':
      return (node.slice(1) as CompiledCondition[]).map(evaluate)
    case '&&':
      return evaluate(a) === true && evaluate(b) === true
    case '||':
      return evaluate(a) === true || evaluate(b) === true
    case '!_': {
      const operand = evaluate(a)
      return operand === undefined ? undefined : operand !== true
    }
    case '-_':
      return -(evaluate(a) as number)
    case '?:':
      return evaluate(a) === true ? evaluate(b) : evaluate(c)
    case 'size':
      return (evaluate(a) as { length: number } | undefined)?.length
    default:
      throw new Error(`no such operation: ${op}`)
  }
}

export const isConditionTrue = (condition: CompiledCondition, answers: Variables): boolean =>
  evaluateExpression(condition, { answers }) === true
