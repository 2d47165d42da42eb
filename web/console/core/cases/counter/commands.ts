/** Builds the counter's offline commands from a completed form. */
import type { openCase, takeStep } from '#contract/core/cases'
import type { BodyIn } from '#contract/operation'
import { newSecret } from '../../../../shared/core/cases/caseAnswers.ts'
import type { Input } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import type { CaseNumberPool } from './numbers.ts'

export type Application = Pick<BodyIn<typeof openCase>, 'procedure' | 'version' | 'areaCode' | 'answers'>
export type OpenCaseInput = Input<typeof openCase>

/**
 * Builds the input that opens a case, with a case number and a receipt code. It also works when no number is left.
 * @param before the rejected input. Its number, code and time are reused, because the applicant may already have the receipt.
 */
export async function buildOpenCaseInput(
  numbers: CaseNumberPool | undefined,
  organisationId: string,
  application: Application,
  before?: OpenCaseInput,
): Promise<OpenCaseInput> {
  const { number = await numbers?.take(), secret = newSecret(), deviceAt = new Date().toISOString() } = before?.body ?? {}
  return {
    params: before?.params ?? { organisationId, caseId: newId() },
    body: { ...application, secret, deviceAt, ...(number === undefined ? {} : { number }) },
  }
}

/**
 * Builds the input for a step that is taken right after the case is opened.
 * @param seen the number of entries that the case has by then
 */
export const buildStepInput = (
  { params }: Pick<OpenCaseInput, 'params'>,
  step: string,
  answers: Application['answers'],
  seen = 1,
): Input<typeof takeStep> => ({
  params: { ...params, entryId: newId() },
  body: { step, answers, seen, deviceAt: new Date().toISOString() },
})
