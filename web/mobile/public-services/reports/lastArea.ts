import { loadLocal, saveLocal } from '../../../shared/device.ts'
import type { SelectedArea } from '../../party-life/floating/AreaSearch.tsx'

/** Returns the last selected village or community. */
export const loadLastArea = (): SelectedArea | undefined =>
  (JSON.parse(loadLocal('neighbourhood') ?? 'null') as SelectedArea | null) ?? undefined
export const saveLastArea = (place: SelectedArea): void => saveLocal('neighbourhood', JSON.stringify(place))
