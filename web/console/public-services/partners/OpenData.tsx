import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import './translations.ts'

/** Links to the open data of the post's county. Renders nothing above county level. */
export function OpenData({ month }: { month: string }) {
  const t = useT()
  const county = useSession().post?.county ?? '00'
  if (county.endsWith('00')) return null
  const files = {
    CSV: `${county}/${month}.csv`,
    GeoJSON: `${county}/${month}.geojson`,
    [t('console.partners.dictionary')]: 'dictionary.csv',
  }
  return (
    <p className="buttons">
      {t('console.partners.openData')}
      {Object.entries(files).map(([name, file]) => (
        <a key={name} className="link" href={`/open-data/reports/${file}`} download>
          {name}
        </a>
      ))}
    </p>
  )
}
