/** The video of a gathering stands above its roll and its minutes, so that the recorder has all on one page. */
import type { Gathering } from '../../shared/gathering.ts'
import { ByVideo, GatheringRoom } from '../../shared/room/Hybrid.tsx'
import { useT } from '../../shared/room/words.ts'
import { useAddress } from '../frame/address.ts'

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
