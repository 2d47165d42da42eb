/** Study page (学习): this year's collective study hours, downloaded packs, and packs available to the user's organisation. */
import { useEffect } from 'react'
import { Link } from 'wouter'
import { listPacks } from '#contract/party-life/study'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../../shared/states.tsx'
import { today } from '../../ui/days.ts'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { PackCard, type PackRow } from './PackCard.tsx'
import { StudyRow } from './StudyRow.tsx'
import { useStoredPacks } from './useStoredPacks.ts'
import './study.css'

export function Study() {
  const t = useT()
  const { me, post } = useSession()
  const request = useOperation(listPacks, { query: { limit: 200 } })
  const { packs, again, drop } = useStoredPacks()
  const offered = request.data?.items
  useDeleteWithdrawnPacks(request.data, packs, drop)
  const downloaded = (packs ?? []).filter(({ pack }) => pack.expiresOn === null || pack.expiresOn >= today())
  const others = offered?.filter(({ id }) => downloaded.every(({ pack }) => pack.id !== id)) ?? []
  return (
    <Page title={t('mobile.study.title')} back="/me">
      {me.member !== null && (
        <ul className="rows card">
          <StudyRow href="/study/ledger" name={t('mobile.study.ledger')} hint={t('mobile.study.ledgerHint')} />
        </ul>
      )}
      <section aria-labelledby="kept-packs">
        <h2 id="kept-packs">{t('mobile.study.kept')}</h2>
        {packs !== undefined && downloaded.length === 0 && <p className="nothing">{t('mobile.study.noneKept')}</p>}
        {downloaded.map(({ pack, waits }) => (
          <PackCard key={pack.id} pack={pack} kept waits={waits} onChange={again} onDrop={() => void drop(pack.id)} />
        ))}
      </section>
      <section aria-labelledby="offered-packs">
        <h2 id="offered-packs">{t('mobile.study.offered')}</h2>
        {offered === undefined && (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
        {offered?.length === 0 && <Empty text={t('mobile.study.noneOffered')} />}
        {offered !== undefined && offered.length > 0 && others.length === 0 && <p className="nothing">{t('mobile.study.allKept')}</p>}
        {others.map((pack) => (
          <PackCard key={pack.id} pack={pack} kept={false} waits={false} onChange={again} onDrop={() => void drop(pack.id)} />
        ))}
      </section>
      {post !== null && (
        <ul className="rows card">
          <li>
            <Link href="/study/questions">
              <span>{t('mobile.study.questions')}</span>
              <Icon name="forward" />
            </Link>
          </li>
        </ul>
      )}
      <p className="quiet">{t('mobile.study.private')}</p>
    </Page>
  )
}

/** Deletes downloaded packs that the server no longer lists, because they expired or were withdrawn. */
function useDeleteWithdrawnPacks(
  available: { items: PackRow[]; next: string | null } | undefined,
  packs: ReturnType<typeof useStoredPacks>['packs'],
  drop: (packId: string) => Promise<void>,
): void {
  useEffect(() => {
    if (available === undefined || available.next !== null || packs === undefined) return
    const gone = packs.find(({ pack }) => available.items.every(({ id }) => id !== pack.id))
    if (gone !== undefined) void drop(gone.pack.id)
  }, [available, packs, drop])
}
