/** An expression tree compiled from CEL text by conditions.ts. The phone and the server both evaluate it without the CEL library. */
export type CompiledCondition = readonly [op: string, ...args: unknown[]]

type Names = Readonly<Record<string, unknown>>

const two: Readonly<Record<string, (a: never, b: never) => unknown>> = {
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
export function run(node: CompiledCondition, names: Names): unknown {
  const [op, a, b, c] = node as readonly [string, CompiledCondition, CompiledCondition, CompiledCondition]
  const of = (part: CompiledCondition) => run(part, names)
  const known = two[op]
  if (known !== undefined) {
    const [one, other] = [of(a), of(b)]
    return one === undefined || other === undefined ? undefined : known(one as never, other as never)
  }
  switch (op) {
    case 'value':
      return a
    case 'id':
      return names[a as unknown as string]
    case '.':
      return (of(a) as Names | undefined)?.[b as unknown as string] ?? undefined
    case 'list':
      return (node.slice(1) as CompiledCondition[]).map(of)
    case '&&':
      return of(a) === true && of(b) === true
    case '||':
      return of(a) === true || of(b) === true
    case '!_': {
      const said = of(a)
      return said === undefined ? undefined : said !== true
    }
    case '-_':
      return -(of(a) as number)
    case '?:':
      return of(a) === true ? of(b) : of(c)
    case 'size':
      return (of(a) as { length: number } | undefined)?.length
    default:
      throw new Error(`no such operation: ${op}`)
  }
}

export const holds = (condition: CompiledCondition, answers: Names): boolean => run(condition, { answers }) === true
