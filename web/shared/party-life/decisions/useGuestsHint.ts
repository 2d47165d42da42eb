import { useSearch } from 'wouter'
import { useT } from '../../i18n.ts'
import './translations.ts'

/** Returns whom to invite, if the plan was opened from the stage “两委”商议. */
export function useGuestsHint(): string | undefined {
  const t = useT()
  return new URLSearchParams(useSearch()).get('stage') === 'consult' ? t('decisions.guests') : undefined
}
