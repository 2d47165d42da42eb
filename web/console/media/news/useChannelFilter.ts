import { listOwnChannels } from '#contract/media/newsEditing'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'

/** Returns the definition of a list filter by the organisation's channels. */
export function useChannelFilter(organisationId: string) {
  const t = useT()
  const channels = useOperation(listOwnChannels, { params: { organisationId } }).data?.items ?? []
  return {
    type: 'one of',
    label: t('newsroom.field.channelId'),
    none: t('newsroom.anyChannel'),
    ...optionsFrom(channels.map(({ id, name }) => [id, t(name)])),
  } as const
}
