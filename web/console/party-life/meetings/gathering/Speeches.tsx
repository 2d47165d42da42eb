import { Button } from 'antd'
import { useT } from '../../../../shared/i18n.ts'
import { newSpeech, type Recording } from '../../../../shared/party-life/meetings/record.ts'
import { Choice } from '../../../ui/field/Choice.tsx'
import { LongText } from '../../../ui/field/LongText.tsx'
import { useUndo } from '../../../ui/undo.tsx'

/** Edits the speeches: one line each, with the speaker and a summary. */
export function Speeches({ recording: { gathering, record, change, speeches, wrong: wrongIn } }: { recording: Recording }) {
  const t = useT()
  const toast = useUndo()
  return (
    <section className="speeches" aria-labelledby="speeches">
      <h4 id="speeches">{t('console.speech.title')}</h4>
      {record.speeches.map((speech, at) => {
        const said = wrongIn(`speeches.${at}`)
        const wrong = said !== undefined && speech.memberId === '' ? t('shared.record.choose') : said
        return (
          <div className="line" key={speech.key}>
            <Choice
              aria-label={t('console.speech.who', { number: at + 1 })}
              aria-invalid={wrong !== undefined}
              none={t('console.speech.choose')}
              value={speech.memberId}
              options={gathering.roster.map((row) => row.memberId)}
              nameOf={(id) => gathering.roster.find((row) => row.memberId === id)?.name ?? ''}
              onChoose={(memberId = '') => speeches.set(speech, { memberId })}
            />
            <LongText
              aria-label={t('console.speech.gist', { number: at + 1 })}
              lines={1}
              value={speech.gist}
              maxLength={2000}
              onText={(gist) => speeches.set(speech, { gist })}
            />
            <Button
              onClick={() => {
                speeches.remove(speech)
                toast(t('console.speech.removed'), () => change({ speeches: record.speeches }))
              }}
            >
              {t('console.remove')}
            </Button>
            {wrong !== undefined && <p className="wrong">{wrong}</p>}
          </div>
        )
      })}
      <Button type="dashed" onClick={() => speeches.add(newSpeech(null))}>
        {t('console.speech.add')}
      </Button>
    </section>
  )
}
