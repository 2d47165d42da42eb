/** Study page (学习): this year's collective study hours, downloaded packs, and packs available to the user's organisation. */
import { useEffect } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { listPacks, partKinds } from '#contract/party-life/study'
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
import { Channels } from '../../ui/feed/Channels.tsx'
import { Feed } from '../../ui/feed/Feed.tsx'
import './study.css'

export function Study() {
  const t = useT()
  const { me, post } = useSession()
  const request = useOperation(listPacks, { query: { limit: 200 } })
  const { packs, again, drop } = useStoredPacks()
  const offered = request.data?.items
  useDeleteWithdrawnPacks(request.data, packs, drop)
  const downloaded = (packs ?? []).filter(({ pack }) => pack.expiresOn === null || pack.expiresOn >= today())
  const [, navigate] = useLocation()
  const channel = new URLSearchParams(useSearch()).get('channel') ?? ''
  const available = offered ?? downloaded.map(({ pack }) => pack)
  const channels = [
    { value: '', name: t('mobile.study.offered') },
    ...partKinds
      .filter((kind) => available.some(({ kinds }) => kinds.includes(kind)))
      .map((kind) => ({ value: kind, name: t(partKinds.words[kind]) })),
    { value: 'downloaded', name: t('mobile.study.kept') },
  ]
  const items = available
    .filter(({ kinds }) => channel === '' || kinds.some((kind) => kind === channel))
    .map(({ id, title, organisationName, publishedAt }) => ({ href: `/study/${id}`, title, source: organisationName, date: publishedAt }))
  return (
    <Page title={t('mobile.study.title')}>
      <ul className="rows card">
        {me.member !== null && <StudyRow href="/study/ledger" name={t('mobile.study.ledger')} />}
        {(['films', 'live'] as const).map((name) => (
          <li key={name}>
            <Link href={`/${name}`}>
              <span>{t(`mobile.study.${name}`)}</span>
              <Icon name="forward" />
            </Link>
          </li>
        ))}
      </ul>
      <Channels
        label={t('mobile.study.channels')}
        value={channel}
        options={channels}
        onChange={(next) => navigate(`/study?channel=${next}`, { replace: true })}
      />
      {channel === 'downloaded' ? (
        <section aria-labelledby="kept-packs">
          <h2 id="kept-packs" className="unseen">
            {t('mobile.study.kept')}
          </h2>
          {packs !== undefined && downloaded.length === 0 && <Empty text={t('mobile.study.noneKept')} />}
          {downloaded.map(({ pack, waits }) => (
            <PackCard key={pack.id} pack={pack} kept waits={waits} onChange={again} onDrop={() => void drop(pack.id)} />
          ))}
        </section>
      ) : (
        <section aria-label={t('mobile.study.offered')}>
          <Feed lead items={items} />
          {offered === undefined && (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
          {offered !== undefined && items.length === 0 && <Empty text={t('mobile.study.noneOffered')} />}
        </section>
      )}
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
