/** Shows a study pack. Media plays from the device; articles need no download. Opening a pack is not tracked. */
import { type ReactNode, useEffect, useState } from 'react'
import { getPack, partKinds } from '#contract/party-life/study'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import { Page } from '../../ui/Page.tsx'
import { Article } from './Article.tsx'
import { AskQuestionForm } from './AskQuestionForm.tsx'
import { Note } from './Note.tsx'
import { PackCard } from './PackCard.tsx'
import { Player } from './Player.tsx'
import { loadPartFile, type Pack, type Part } from './store.ts'
import { useDownload, useStoredPacks } from './useStoredPacks.ts'
import './study.css'

export function PackPage({ packId }: { packId: string }) {
  const t = useT()
  const { packs, again, drop } = useStoredPacks()
  const stored = packs?.find(({ pack }) => pack.id === packId)
  const request = useOperation(getPack, { params: { packId } }, { enabled: packs !== undefined && stored === undefined })
  const pack = stored?.pack ?? request.data
  if (pack === undefined) {
    return (
      <Page title={t('mobile.study.title')} back="/study">
        {request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />}
      </Page>
    )
  }
  return (
    <Page title={pack.title} back="/study">
      <PackCard
        pack={pack}
        alone
        kept={stored !== undefined}
        waits={stored?.waits ?? false}
        onChange={again}
        onDrop={() => void drop(pack.id)}
      />
      {pack.parts.map((part) =>
        part.kind === 'ARTICLE' ? (
          <Article key={part.id} part={part} />
        ) : (
          <FilePart key={part.id} pack={pack} part={part} kept={stored !== undefined} />
        ),
      )}
      <Note packId={pack.id} />
      <AskQuestionForm packId={pack.id} />
    </Page>
  )
}

/** Shows a pack's file once it is downloaded. */
function FilePart({ pack, part, kept }: { pack: Pack; part: Part; kept: boolean }) {
  const t = useT()
  const { me } = useSession()
  const state = useDownload(pack.id)?.state
  const [address, setAddress] = useState<string>()
  const isDownloaded = kept && state === 'KEPT'
  useEffect(() => {
    if (!isDownloaded) return undefined
    let objectUrl: string | undefined
    let isCancelled = false
    const show = async () => {
      const file = await loadPartFile(me.accountId, pack.id, part)
      if (file === undefined || isCancelled) return
      objectUrl = URL.createObjectURL(file)
      setAddress(objectUrl)
    }
    void show()
    return () => {
      isCancelled = true
      if (objectUrl !== undefined) URL.revokeObjectURL(objectUrl)
      setAddress(undefined)
    }
  }, [isDownloaded, me.accountId, pack.id, part])
  return (
    <section className="card" aria-label={part.title}>
      <h2>
        {t(partKinds.words[part.kind])}：{part.title}
      </h2>
      {address === undefined ? <p className="quiet">{t('mobile.study.fetchFirst')}</p> : <MediaViewer part={part} address={address} />}
    </section>
  )
}

function MediaViewer({ part, address }: { part: Part; address: string }): ReactNode {
  const t = useT()
  if (part.kind === 'AUDIO') return <Player address={address} title={part.title} />
  if (part.kind === 'VIDEO')
    // oxlint-disable-next-line jsx-a11y/media-has-caption -- captions are part of the picture where the publisher has made some
    return <video src={address} controls playsInline preload="metadata" aria-label={part.title} />
  if (part.mediaType.startsWith('image/')) return <img className="pack-picture" src={address} alt={part.title} />
  return (
    <a className="button outline wide" href={address} target="_blank" rel="noreferrer">
      {t('mobile.study.openBooklet')}
    </a>
  )
}
