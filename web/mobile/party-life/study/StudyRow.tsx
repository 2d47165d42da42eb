/** List row with this year's collective study hours. Links to the packs or the ledger. */
import { Link } from 'wouter'
import { getMyLedger } from '#contract/party-life/study'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Icon } from '../../ui/Icon.tsx'
import { formatStudyHours } from './format.ts'

interface StudyRowProps {
  href: string
  name: string
}

export function StudyRow({ href, name }: StudyRowProps) {
  const t = useT()
  const learning = useOperation(getMyLedger, { query: {} }).data?.learning
  return (
    <li>
      <Link href={href}>
        <span>{name}</span>
        <b>
          {learning !== undefined &&
            t('mobile.study.hoursOf', { hours: formatStudyHours(learning.tenths), required: formatStudyHours(learning.requiredTenths) })}
        </b>
        <Icon name="forward" />
      </Link>
    </li>
  )
}
