/** Form fields for one exhibit. Pictures upload as soon as they are chosen. */
import { Button, Input } from 'antd'
import type { ReactElement, ReactNode } from 'react'
import { type Exhibit, exhibitKinds, getHallFile, publicFigures } from '#contract/education/exhibition'
import { putFile } from '#contract/portal/files'
import { call, callForFile, Problem } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { createRowEditor } from '../../../shared/questions.ts'
import { useFileUrl } from '../../../shared/useFileUrl.ts'
import { RecordingField } from '../../media/library/RecordingField.tsx'
import { type ChosenQuestion, QuestionPicker } from '../../party-life/questionbank/QuestionPicker.tsx'
import { CheckboxChips } from '../../ui/field/CheckboxChips.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { FileButton } from '../../ui/field/FileButton.tsx'
import { LongText } from '../../ui/field/LongText.tsx'
import { RowButtons } from '../../ui/field/RowButtons.tsx'

export type ExhibitFormValues = Omit<Exhibit, 'questions'> & { questions: ChosenQuestion[] }

interface ExhibitFieldsProps {
  organisationId: string
  hallId: string
  exhibit: ExhibitFormValues
  error: (name: string) => string | undefined
  /** Takes a function, because an upload ends after other changes. */
  onChange: (change: (current: ExhibitFormValues) => Partial<ExhibitFormValues>) => void
  children: ReactNode
}

export function ExhibitFields(props: ExhibitFieldsProps): ReactElement {
  const { organisationId, exhibit, error, onChange, children } = props
  const { kind } = exhibit
  const t = useT()
  const set = (change: Partial<ExhibitFormValues>) => onChange(() => change)
  return (
    <fieldset className="card">
      <legend>{t(exhibitKinds.words[kind])}</legend>
      <Field label={t('curation.exhibitTitle')} error={error('title')} wide>
        <Input value={exhibit.title} maxLength={60} required onChange={({ target }) => set({ title: target.value })} />
      </Field>
      <Field label={t('curation.text')} hint={t('curation.textHint')} error={error('text')} wide>
        <LongText value={exhibit.text} lines={3} maxLength={3000} onText={(text) => set({ text })} />
      </Field>
      <div className="stack" data-wide="">
        {(kind === 'PICTURE_WALL' || kind === 'TIMELINE' || kind === 'PANORAMA') && <Items {...props} />}
        {kind === 'SCREENING' && (
          <RecordingField
            organisationId={organisationId}
            kind="VIDEO"
            label={t('curation.chooseFilm')}
            assetId={exhibit.filmId}
            onChange={(filmId) => set({ filmId })}
          />
        )}
        {kind === 'VISITOR_QUIZ' && (
          <QuestionPicker
            organisationId={organisationId}
            usage="PRACTICE"
            chosen={exhibit.questions}
            onChange={(questions) => set({ questions })}
          />
        )}
        {kind === 'FIGURES' && (
          <CheckboxChips
            label={t('curation.figures')}
            chosen={exhibit.figures}
            options={publicFigures.map((value) => ({ value, name: t(publicFigures.words[value]) }))}
            onChange={(figures) => set({ figures })}
          />
        )}
        <RecordingField
          organisationId={organisationId}
          kind="AUDIO"
          label={t('curation.chooseAudio')}
          assetId={exhibit.audioId}
          onChange={(audioId) => set({ audioId })}
        />
        {children}
      </div>
    </fieldset>
  )
}

const pictureTypes = 'image/jpeg,image/png,image/webp'
/** The pictures that were added in this tab, by file id. The server shows them only once they belong to a hall. */
const addedPictures = new Map<string, File>()

/** A full turn is twice as wide as it is high. */
async function isPanorama(file: File): Promise<boolean> {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(file) })
  await image.decode().catch(() => {})
  URL.revokeObjectURL(image.src)
  return Math.abs(image.width / image.height - 2) < 0.1
}

function Thumbnail({ hallId, fileId }: { hallId: string; fileId: string }): ReactElement {
  const url = useFileUrl(
    fileId,
    async () =>
      addedPictures.get(fileId) ?? callForFile(getHallFile, { params: { hallId, fileId }, query: { draft: 'true', size: 'small' } }),
  )
  return url === undefined ? <span /> : <img src={url} alt="" />
}

function Items({ hallId, exhibit: { kind, items }, onChange }: ExhibitFieldsProps): ReactElement {
  const t = useT()
  const setItems = (rows: Exhibit['items']) => onChange(() => ({ items: rows }))
  const rows = createRowEditor(items, setItems)
  /** With `at`, the picture goes to that item. */
  const uploading = useAsyncAction(async ({ files, at }: { files: File[]; at?: number }) => {
    for (const file of files) {
      if (kind === 'PANORAMA' && !(await isPanorama(file))) throw new Problem('INVALID', 400, t('curation.panoramaHint'))
      const { id: fileId } = await call(putFile, { params: { fileId: newId() }, query: { name: file.name.slice(-120) }, body: file })
      addedPictures.set(fileId, file)
      onChange((current) => ({
        items:
          at === undefined
            ? [...(kind === 'PANORAMA' ? [] : current.items), { fileId, label: '', text: '' }]
            : current.items.map((item, n) => (n === at ? { ...item, fileId } : item)),
      }))
    }
  })
  const upload = (files: File[], at?: number) => void uploading.run({ files, at }).catch(() => {})
  const labelName = t(kind === 'TIMELINE' ? 'curation.when' : 'curation.caption')
  return (
    <>
      {items.map((item, n) => (
        <div key={n} className="exhibit-item">
          <div className="stack">
            {item.fileId !== null && <Thumbnail key={item.fileId} hallId={hallId} fileId={item.fileId} />}
            {kind === 'TIMELINE' && (
              <FileButton accept={pictureTypes} onFiles={(files) => upload(files, n)}>
                {t('curation.eventPicture')}
              </FileButton>
            )}
          </div>
          {kind !== 'PANORAMA' && (
            <div className="stack">
              <Input
                aria-label={labelName}
                placeholder={labelName}
                maxLength={40}
                value={item.label}
                onChange={({ target }) => rows.set(item, { label: target.value })}
              />
              <Input
                aria-label={t('curation.description')}
                placeholder={t('curation.description')}
                maxLength={500}
                value={item.text}
                onChange={({ target }) => rows.set(item, { text: target.value })}
              />
              <RowButtons rows={items} row={item} name={t('curation.item', { number: n + 1 })} onRows={setItems} />
            </div>
          )}
        </div>
      ))}
      <div className="buttons">
        {kind === 'TIMELINE' ? (
          <Button onClick={() => rows.add({ fileId: null, label: '', text: '' })}>{t('curation.addEvent')}</Button>
        ) : (
          <FileButton accept={pictureTypes} multiple={kind === 'PICTURE_WALL'} loading={uploading.busy} onFiles={(files) => upload(files)}>
            {t('curation.addPictures')}
          </FileButton>
        )}
        {kind === 'PANORAMA' && <small>{t('curation.panoramaHint')}</small>}
      </div>
      <FormError problem={uploading.problem} />
    </>
  )
}
