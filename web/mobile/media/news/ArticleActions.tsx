/** The bar below an article: read aloud, text size, favourite and share. */
import { type ReactElement, type ReactNode, useState } from 'react'
import { Link } from 'wouter'
import { documentText } from '#contract/media/document'
import { spellPowers } from '#contract/media/scriptText'
import { type getArticle, listFavourites, putFavourite } from '#contract/media/news'
import type { ReturnsOf } from '#contract/operation'
import { isKiosk, loadLocal, saveLocal } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { listCachedAnswers } from '../../../shared/offline/accountStore.ts'
import { sync } from '../../../shared/offline/syncLoop.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useReadAloud } from '../../../shared/readAloud.ts'
import { useOptionalSession } from '../../../shared/session.tsx'
import { BottomSheet } from '../../ui/BottomSheet.tsx'
import { Choice } from '../../ui/Choice.tsx'

const sizes = ['M', 'L', 'XL'] as const
type TextSize = (typeof sizes)[number]

/** The reader's text size, which 学习 shares. */
export function useTextSize(): [TextSize, (size: TextSize) => void] {
  const [size, setSize] = useState(() => sizes.find((each) => each === loadLocal('study.text')) ?? 'M')
  return [
    size,
    (next) => {
      saveLocal('study.text', next)
      setSize(next)
    },
  ]
}

interface ArticleActionsProps {
  article: ReturnsOf<typeof getArticle>
  size: TextSize
  onSize: (size: TextSize) => void
}

export function ArticleActions({ article, size, onSize }: ArticleActionsProps): ReactElement {
  const t = useT()
  const { id, title, summary, correctionNote, shareUrl } = article
  const reading = useReadAloud([title, correctionNote, spellPowers(documentText(article.document))].join('\n'))
  const [isChoosingSize, setChoosingSize] = useState(false)
  const [message, setMessage] = useState<ReactNode>()

  async function share(url: string) {
    try {
      if (typeof navigator.share === 'function') return await navigator.share({ title, text: summary, url })
      await navigator.clipboard.writeText(url)
      setMessage(t('reading.copied'))
    } catch (error) {
      if ((error as Error).name !== 'AbortError') setMessage(t('reading.copyYourself', { url }))
    }
  }

  return (
    <div className="news-actions">
      <p role="status">{message}</p>
      {reading && (
        <Action icon="speak" isOn={reading.speaking} onClick={reading.toggle}>
          {t(reading.speaking ? 'mobile.stopReading' : 'mobile.readAloud')}
        </Action>
      )}
      <Action icon="size" onClick={() => setChoosingSize(true)}>
        {t('reading.textSize')}
      </Action>
      {!isKiosk && <FavouriteAction itemId={id} onMessage={setMessage} />}
      {!isKiosk && shareUrl !== null && (
        <Action icon="share" onClick={() => void share(new URL(shareUrl, location.href).href)}>
          {t('reading.share')}
        </Action>
      )}
      {isChoosingSize && (
        <BottomSheet title={t('reading.textSize')} onClose={() => setChoosingSize(false)}>
          <Choice
            quiet
            label={t('reading.textSize')}
            value={size}
            options={sizes.map((value) => ({ value, name: t(`reading.size.${value}`) }))}
            onChange={onSize}
          />
        </BottomSheet>
      )}
    </div>
  )
}

function FavouriteAction({ itemId, onMessage }: { itemId: string; onMessage: (message: ReactNode) => void }): ReactElement {
  const t = useT()
  const isSignedIn = useOptionalSession() !== null
  const list = useOperation(listFavourites, { query: { itemId } }, { enabled: isSignedIn }).data ?? listCachedAnswers(listFavourites)[0]
  const isFavourite = list?.items.some(({ id }) => id === itemId) === true
  const action = useAction(putFavourite)

  async function toggle() {
    if (!isSignedIn) return onMessage(<Link href={`/news/${itemId}?sign-in`}>{t('reading.signIn')}</Link>)
    onMessage(undefined)
    try {
      await action.run({ params: { itemId }, body: { isFavourite: !isFavourite } })
      // Downloads the article for offline reading.
      void sync()
    } catch (error) {
      onMessage((error as Error).message)
    }
  }

  return (
    <Action icon="star" isOn={isFavourite} onClick={() => void toggle()}>
      {t(isFavourite ? 'reading.isFavourite' : 'reading.favourite')}
    </Action>
  )
}

/** Not in `Icon`, which is part of the first visit. */
const icons = {
  speak: 'M4.5 9.5v5h3.3l4.7 4V5.5l-4.7 4zm11.2-1a5 5 0 0 1 0 7m2.6-9.6a8.6 8.6 0 0 1 0 12.2',
  size: 'M2.5 19 8 5l5.5 14m-9.3-4h7.6m3.7 4 3-8 3 8m-5-2.5h4',
  star: 'm12 3.5 2.7 5.5 6 .9-4.4 4.2 1.1 6-5.4-2.8-5.4 2.8 1.1-6L3.3 9.9l6-.9z',
  share: 'M12 15V4M8 7.5l4-4 4 4M5 12v8h14v-8',
}

interface ActionProps {
  icon: keyof typeof icons
  isOn?: boolean
  onClick: () => void
  children: string
}

function Action({ icon, isOn, onClick, children }: ActionProps): ReactElement {
  return (
    <button type="button" aria-pressed={isOn} onClick={onClick}>
      <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d={icons[icon]} />
      </svg>
      {children}
    </button>
  )
}
