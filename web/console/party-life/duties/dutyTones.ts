import type { dutyStates } from '#contract/party-life/duties'
import type { Tone } from '../../ui/list/StatusBadge.tsx'

export const dutyTones: Record<(typeof dutyStates)[number], Tone> = {
  NOT_APPLICABLE: 'calm',
  UPCOMING: 'calm',
  DUE_SOON: 'wait',
  MET: 'ok',
  MET_LATE_ENTRY: 'ok',
  MISSED: 'late',
  EXEMPT: 'calm',
}
