import type { ReactElement } from 'react'
import { Cover } from '../shared/illustrations/Cover.tsx'

/** The content of a hall's or an exhibit's card. */
export const Tile = ({ title, note, pictureUrl }: { title: string; note: string; pictureUrl: string | undefined }): ReactElement => (
  <>
    {pictureUrl === undefined ? <Cover title={title} /> : <img src={pictureUrl} alt="" loading="lazy" />}
    <b>{title}</b>
    <small>{note}</small>
  </>
)
