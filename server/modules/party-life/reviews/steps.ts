/** Errors shared by the steps of this module. */
import { validationError } from '#platform'

export const notOnRosterError = (path: string) =>
  validationError('NOT_ON_ROSTER', path, '非本支部党员，请从名单中选择。', 'Not a member of this branch. Select from the list.')
