/** Shows a gathering's video above its attendance and minutes, so that the recorder needs only one page. */
import type { Gathering } from '../../../shared/party-life/meetings/gathering.ts'
import { HybridGatheringRoom, GatheringRoom } from '../../../shared/core/rooms/GatheringVideo.tsx'
import { useT } from '../../../shared/core/rooms/translations.ts'
import { useUrlState } from '../../ui/urls.ts'

export function GatheringVideo({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const address = useUrlState()
  if (address.get('video') === undefined) return <HybridGatheringRoom gathering={gathering} join={() => address.set({ video: 'yes' })} />
  const after = (
    <button type="button" className="text" onClick={() => address.set({ video: undefined })}>
      {t('rooms.meeting.hide')}
    </button>
  )
  return (
    <div>
      <GatheringRoom gathering={gathering} after={after} />
    </div>
  )
}
