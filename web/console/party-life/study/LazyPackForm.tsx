import { type ComponentProps, lazy, type ReactElement, Suspense } from 'react'
import { Loading } from '../../../shared/states.tsx'

const LoadedForm = lazy(async () => ({ default: (await import('./PackForm.tsx')).PackForm }))

/** The course form loads on demand, because its editor is large. */
export const PackForm = (props: ComponentProps<typeof LoadedForm>): ReactElement => (
  <Suspense fallback={<Loading />}>
    <LoadedForm {...props} />
  </Suspense>
)
