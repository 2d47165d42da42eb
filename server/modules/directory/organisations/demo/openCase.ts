/** Takes a demo case through its steps with all checks and effects, which a replayed history would skip. */
import { openCase, takeStep } from '#contract/core/cases'
import type { DemoActor } from './actor.ts'
import { demoId } from './data.ts'

type Answers = Record<string, unknown>

export interface OpenDemoCase {
  caseId: string
  /** The state after opening. */
  state: string
  take: (actor: DemoActor, on: string, step: string, answers?: Answers) => Promise<void>
}

/** Opens a case in version 1 of a procedure. */
export async function openDemoCase(opener: DemoActor, openedOn: string, procedure: string, opening: Answers): Promise<OpenDemoCase> {
  const caseId = demoId('case', procedure, opener.node.id, JSON.stringify(opening))
  const { state, entries } = await opener.call(openedOn, openCase, { caseId }, { procedure, version: 1, answers: opening })
  let seen = entries.length
  return {
    caseId,
    state,
    async take(actor, on, step, answers = {}) {
      const params = { caseId, entryId: demoId('step', caseId, String(seen)) }
      seen = (await actor.call(on, takeStep, params, { step, answers, seen })).entries.length
    },
  }
}
