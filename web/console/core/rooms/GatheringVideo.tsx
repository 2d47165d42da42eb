/** Shows a gathering's video above its attendance and minutes, so that the recorder needs only one page. */
import type { Gathering } from '../../../shared/party-life/meetings/gathering.ts'
import { ByVideo, GatheringRoom } from '../../../shared/core/rooms/Hybrid.tsx'
import { useT } from '../../../shared/core/rooms/translations.ts'
import { useAddress } from '../../ui/address.ts'

export function GatheringVideo({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const address = useAddress()
  if (address.get('video') === undefined) return <ByVideo gathering={gathering} join={() => address.set({ video: 'yes' })} />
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
