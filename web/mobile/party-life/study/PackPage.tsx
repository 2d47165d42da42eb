/** A course: its download, its chapters with what is finished, the learner's note, and a question to the branch. */
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { partKinds } from '#contract/party-life/study'
import { useT } from '../../../shared/i18n.ts'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { AskQuestionForm } from './AskQuestionForm.tsx'
import { fetchPack } from './downloads.ts'
import { useLearnerState } from './learnerState.ts'
import { Note } from './Note.tsx'
import { PackCard } from './PackCard.tsx'
import type { Pack } from './store.ts'
import { usePack } from './usePack.ts'
import { useProgress } from './useProgress.ts'
import './study.css'

export function PackPage({ packId }: { packId: string }): ReactElement {
  const t = useT()
  const request = usePack(packId)
  const { stored, again, drop, isOutdated } = request
  return (
    <Page title={request.data?.title ?? t('mobile.study.title')} back="/study">
      <QueryBoundary request={request}>
        {(pack) => (
          <>
            <PackCard
              pack={pack}
              alone
              kept={stored !== undefined}
              waits={stored?.waits ?? false}
              onChange={again}
              onDrop={() => void drop(pack.id)}
            />
            {isOutdated && stored !== undefined && (
              <button type="button" className="button outline wide" onClick={() => void fetchPack(stored.accountId, packId).then(again)}>
                {t('course.update')}
              </button>
            )}
            <Chapters pack={pack} />
            <Note packId={pack.id} title={pack.title} />
            <AskQuestionForm packId={pack.id} />
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

function Chapters({ pack: { id, title, parts } }: { pack: Pack }): ReactElement {
  const t = useT()
  const progress = useProgress()
  const [{ favourites }, update] = useLearnerState()
  const finished = progress.finishedPartIds(id)
  const count = parts.filter((part) => finished.has(part.id)).length
  const others = favourites.filter((each) => each.id !== id)
  const isFavourite = others.length < favourites.length
  return (
    <section className="card titled-card" aria-label={t('course.chapters')}>
      <header>
        <h2>{t('course.chapters')}</h2>
        <button
          type="button"
          className="text"
          aria-pressed={isFavourite}
          onClick={() => update(() => ({ favourites: isFavourite ? others : [{ id, title }, ...others] }))}
        >
          {t(isFavourite ? 'course.isFavourite' : 'course.addFavourite')}
        </button>
      </header>
      <p role="status" className={progress.isCompleted(id) ? 'ok' : 'quiet'}>
        {progress.isCompleted(id) ? t('course.completed') : t('course.finishedOf', { count, total: parts.length })}
        {progress.isWaiting(id) && ` ${t('course.waiting')}`}
      </p>
      <ol className="rows">
        {parts.map((part) => (
          <li key={part.id}>
            <Link href={`/study/${id}/${part.id}`}>
              <span>
                {part.title}
                <small>{t(partKinds.words[part.kind])}</small>
              </span>
              {finished.has(part.id) && <b className="ok">{t('course.finished')}</b>}
              <Icon name="forward" />
            </Link>
          </li>
        ))}
      </ol>
    </section>
  )
}
