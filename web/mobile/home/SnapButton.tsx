import { Link } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { Icon } from '../ui/Icon.tsx'

export function SnapButton() {
  const t = useT()
  return (
    <Link href="/snap" className="button wide">
      <Icon name="camera" />
      {t('shared.snap')}
    </Link>
  )
}
