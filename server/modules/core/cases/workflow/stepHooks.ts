/** Step hooks: the owning module runs a step's side effects in the same transaction. A hook that throws rejects the step. */
import { type Context, defineHook, type Node, type Services } from '#platform'
import { type Answers, kindOf } from '#procedures'
import type { EntryRow, CaseDetail } from '../caseDetail.ts'

interface Opened {
  defined: CaseDetail['defined']
  /** Whose it is, if an organisation's. */
  organisation: Node | null
  /** The place it concerns, if it is no organisation's. */
  areaCode: string | undefined
  /** An office wrote it down, and did not only receive it. */
  atOffice: boolean
  on: string
}

export interface StepHooks {
  /** False where `opens` would refuse this place whatever it answers. */
  isOffered?(ctx: Context, at: Node): Promise<boolean>
  /** Before a case is opened: the answers that are `brought` to its first form. */
  opens?(ctx: Context, services: Services, at: Opened, said: Answers): Promise<Answers>
  /** True for a caller who must be kept from the case, though its list of those apart was made before they came. */
  isApart?(ctx: Context, whole: CaseDetail): Promise<boolean>
  /** Before a step: the answers that are `brought` to its form. @param said what was answered to the others */
  brings(ctx: Context, whole: CaseDetail, step: string, said: Answers, services: Services): Promise<Answers>
  /** After steps were written down. @param added those that are new; none when the case has just been opened */
  moved(ctx: Context, services: Services, whole: CaseDetail, added: readonly EntryRow[]): Promise<void>
  /** An office reads the case, or takes its paper of this title away. @returns what stands at the foot of each page, by which this copy is known */
  seen?(ctx: Context, services: Services, whole: CaseDetail, paper?: string): Promise<string>
  erased(ctx: Context, whole: Pick<CaseDetail, 'county' | 'id'>, keys: Pick<Services, 'secrets'>): Promise<void>
}

/** Step hooks, keyed by procedure kind. */
export const caseStepsHook = defineHook<Partial<StepHooks>>('cases.steps')

export const consequencesOf = (ctx: Context, code: string): Partial<StepHooks> | undefined => ctx.hooks.find(caseStepsHook, kindOf(code))
