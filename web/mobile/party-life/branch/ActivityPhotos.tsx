import { Link } from 'wouter'
import type { ReturnsOf } from '#contract/operation'
import { type getBranchLife, getGatheringFile } from '#contract/party-life/meetings'
import { callForFile } from '../../../shared/client.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useFileUrl } from '../../../shared/useFileUrl.ts'
import { formatShortDay } from '../../ui/days.ts'

type Photo = ReturnsOf<typeof getBranchLife>['photos'][number]

/** Photos from meeting records (活动风采). Each opens its meeting. */
export function ActivityPhotos({ organisationId, photos }: { organisationId: string; photos: readonly Photo[] }) {
  const t = useT()
  if (photos.length === 0) return null
  return (
    <section>
      <h2>{t('branch.photos')}</h2>
      <ul className="branch-photos">
        {photos.map((photo) => (
          <PhotoCard key={photo.gatheringId} organisationId={organisationId} {...photo} />
        ))}
      </ul>
    </section>
  )
}

function PhotoCard({ organisationId, gatheringId, fileId, title, heldOn }: Photo & { organisationId: string }) {
  const language = useLanguage()
  const url = useFileUrl(fileId, () => callForFile(getGatheringFile, { params: { organisationId, gatheringId, fileId } }))
  return (
    <li>
      <Link href={`/meetings/${organisationId}/${gatheringId}`}>
        <div>{url !== undefined && <img src={url} alt="" />}</div>
        <p>
          {title}
          <small>{formatShortDay(heldOn, language)}</small>
        </p>
      </Link>
    </li>
  )
}
