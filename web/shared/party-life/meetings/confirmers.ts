/** Describes who must confirm a record. */
import type { GatheringDetail } from '../../offline/predict.ts'
import { useLanguage, useLocalize, useT } from '../../i18n.ts'

/** Returns a formatter that tells a user who cannot confirm a record who can. People in the same branch are shown by name only. */
export function useConfirmers(): (
  gathering: Pick<GatheringDetail, 'confirmers' | 'givenBack' | 'organisationName' | 'recorderName' | 'staffingNotice'>,
) => string {
  const t = useT()
  const localize = useLocalize()
  const listFormat = new Intl.ListFormat(useLanguage(), { type: 'disjunction' })
  return ({ confirmers, givenBack, organisationName, recorderName, staffingNotice }) => {
    // The record was saved locally, and the server has not responded yet.
    if (recorderName === '') return t('shared.confirmers.soon')
    if (givenBack) return t('shared.confirmers.givenBack', { name: recorderName })
    if (confirmers.length === 0) return staffingNotice ? localize(staffingNotice) : t('shared.confirmers.nobody')
    const names = confirmers.map(({ name, role, organisationName: place }) =>
      place === organisationName ? name : t('shared.confirmers.above', { name, place, role: localize(role) }),
    )
    return t('shared.confirmers.are', { names: listFormat.format(names) })
  }
}
