import { expect, test } from 'vitest'
import { pagesFor } from './areas.ts'

test('only a station has a round', () => {
  expect(['STATION', 'SERVICE_CENTRE'].map((kind) => pagesFor(() => true, kind, 'services').includes('round'))).toEqual([true, false])
})
