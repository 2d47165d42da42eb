/** Looks ahead in a procedure for the steps without which a case cannot succeed. */
import { type Answers, type CompiledCondition, findWaiverStep, getAwaitedSteps, isConditionTrue, list, type Procedure } from '#procedures'
import type { RuleContext } from '#rules'

type Definition = Procedure<CompiledCondition>

/** Lists the answers that a condition reads. */
function fieldsOf(node: unknown): string[] {
  if (!Array.isArray(node)) return []
  const [op, object, field] = node as [string, CompiledCondition, string]
  return op === '.' && object[0] === 'id' ? [field] : node.flatMap(fieldsOf)
}

/** Evaluates a condition. Returns undefined if the result depends on fields that are still to be answered. */
function predict(condition: CompiledCondition | undefined, answers: Answers, openFields: ReadonlySet<string>): boolean | undefined {
  if (condition === undefined) return true
  const [op, ...operands] = condition
  if (op !== '&&' && op !== '||')
    return fieldsOf(condition).some((key) => openFields.has(key)) ? undefined : isConditionTrue(condition, answers)
  const results = operands.map((operand) => predict(operand as CompiledCondition, answers, openFields))
  const decisive = op === '||'
  if (results.includes(decisive)) return decisive
  return results.includes(undefined) ? undefined : !decisive
}

/** Lists the steps that lead on from a state. Timeouts and optional steps count only where no person is awaited. */
function listExits(defined: Definition, state: string): ReturnType<typeof getAwaitedSteps> {
  const awaited = getAwaitedSteps(defined, state).filter(([, { by }]) => list(by).some((side) => defined.sides[side] !== 'machine'))
  return awaited.length > 0 ? awaited : Object.entries(defined.steps).filter(([, { from }]) => list(from).includes(state))
}

/** Finds the shortest route to completion or publication by breadth-first search. */
function findRoute(defined: Definition, start: string, answers: Answers, avoided?: string): string[] | undefined {
  const routes = new Map([[start, { taken: [] as string[], openFields: new Set<string>() }]])
  for (const [state, { taken, openFields }] of routes) {
    const { end, shown } = defined.states[state] ?? {}
    if (end === 'done' || (shown !== undefined && state !== start)) return taken
    if (end !== undefined) continue
    for (const [name, { when, to, form = '' }] of listExits(defined, state)) {
      if (name === avoided || predict(when, answers, openFields) === false) continue
      const next = { taken: [...taken, name], openFields: new Set([...openFields, ...Object.keys(defined.forms[form] ?? {})]) }
      for (const way of typeof to === 'string' ? [{ to, when: undefined }] : to) {
        const isTaken = predict(way.when, answers, next.openFields)
        if (isTaken !== false && way.to !== 'same' && !routes.has(way.to)) routes.set(way.to, next)
        if (isTaken === true) break
      }
    }
  }
  return undefined
}

/** Lists, in order, the steps that lie on every route from a state to completion or publication, except those that a local rule waives. */
export function listRemainingSteps(defined: Definition, state: string, answers: Answers, when: RuleContext): string[] {
  const route = findRoute(defined, state, answers) ?? []
  const isWaived = (step: string) =>
    list(defined.steps[step]?.from ?? []).every((from) => findWaiverStep(defined.states[from], when) !== undefined)
  return route.filter((step) => !isWaived(step) && findRoute(defined, state, answers, step) === undefined)
}
