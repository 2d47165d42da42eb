/** Errors shared by the steps of this module. */
import { validationError } from '#platform'

export const notOnRosterError = (path: string) =>
  validationError(
    'NOT_ON_ROSTER',
    path,
    '这不是本支部的党员，请从名单中选择。',
    'This is not a member of the branch; choose one from the list.',
  )
