/** Study (学习): a committee sees its packs, and a branch secretary sees the ledger of collective study. */
import { useT } from '../../../shared/i18n.ts'
import { Empty } from '../../../shared/states.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useUrlState } from '../../ui/urls.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { BranchLedger } from './BranchLedger.tsx'
import { Packs } from './Packs.tsx'

export function StudyPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  // A figure in the data centre links to the ledger.
  const wantsLedger = useUrlState().get('view') === 'ledger'
  if (wantsLedger && !may('read:ledger')) return <Empty text={t('console.study.ledgerPrivate')} />
  if (may('write:study')) return <Packs organisation={organisation} />
  if (may('read:ledger')) return <BranchLedger organisation={organisation} />
  return <Empty text={t('console.study.notHere')} />
}
