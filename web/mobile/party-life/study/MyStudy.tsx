/** The learner's downloads, favourites and notes. All are on this device. */
import { type ReactElement, useEffect, useState } from 'react'
import { useSearchParams } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { Channels } from '../../ui/feed/Channels.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { Page } from '../../ui/Page.tsx'
import { useLearnerState } from './learnerState.ts'
import { PackCard } from './PackCard.tsx'
import { listNotes, type StoredNote } from './store.ts'
import { useStoredPacks } from './useStoredPacks.ts'

const tabs = ['downloads', 'favourites', 'notes'] as const

export function MyStudy(): ReactElement {
  const t = useT()
  const { accountId } = useSession().me
  const [searchParams, setSearchParams] = useSearchParams()
  const tab = tabs.find((each) => each === searchParams.get('tab')) ?? 'downloads'
  const { packs = [], again, drop } = useStoredPacks()
  const [{ favourites }] = useLearnerState()
  const [notes, setNotes] = useState<StoredNote[]>([])
  useEffect(() => void listNotes(accountId).then(setNotes), [accountId])
  const rows = {
    downloads: [],
    favourites: favourites.map(({ id, title }) => ({ href: `/study/${id}`, name: title })),
    notes: notes.map(({ packId, title = t('mobile.study.note'), text }) => ({ href: `/study/${packId}`, name: title, note: text })),
  }[tab]
  return (
    <Page title={t('course.shortcut.mine')} back="/study">
      <Channels
        label={t('course.shortcut.mine')}
        value={tab}
        options={tabs.map((value) => ({ value, name: t(`course.mine.${value}`) }))}
        onChange={(next) => setSearchParams({ tab: next }, { replace: true })}
      />
      <h2 className="unseen">{t(`course.mine.${tab}`)}</h2>
      <LinkList rows={rows} />
      {tab === 'downloads' &&
        packs.map(({ pack, waits }) => (
          <PackCard key={pack.id} pack={pack} kept waits={waits} onChange={again} onDrop={() => void drop(pack.id)} />
        ))}
      {(tab === 'downloads' ? packs : rows).length === 0 && <Empty text={t(`course.mineEmpty.${tab}`)} />}
    </Page>
  )
}
