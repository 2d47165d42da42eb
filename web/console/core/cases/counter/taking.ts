/** From a form that is filled in to the acts that a counter writes down. */
import type { openCase, takeStep } from '#contract/core/cases'
import type { BodyIn } from '#contract/operation'
import { newSecret } from '../../../../shared/core/cases/said.ts'
import type { Input } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import type { Numbers } from './numbers.ts'

export type Application = Pick<BodyIn<typeof openCase>, 'procedure' | 'version' | 'areaCode' | 'answers'>
export type Opening = Input<typeof openCase>

/**
 * The opening, with the number and the secret of its receipt. Without a number left it is taken all the same.
 * @param before the one that was refused: its receipt may have gone home, so number, secret and day stay
 */
export async function openingOf(
  numbers: Numbers | undefined,
  organisationId: string,
  application: Application,
  before?: Opening,
): Promise<Opening> {
  const { number = await numbers?.take(), secret = newSecret(), deviceAt = new Date().toISOString() } = before?.body ?? {}
  return {
    params: before?.params ?? { organisationId, caseId: newId() },
    body: { ...application, secret, deviceAt, ...(number === undefined ? {} : { number }) },
  }
}

/** The step that is taken on the spot, upon the opening alone. @param seen entries that the case has by then */
export const stepOf = (
  { params }: Pick<Opening, 'params'>,
  step: string,
  answers: Application['answers'],
  seen = 1,
): Input<typeof takeStep> => ({
  params: { ...params, entryId: newId() },
  body: { step, answers, seen, deviceAt: new Date().toISOString() },
})
