/** `VoidStep` with the phone's form. Loaded on demand, because applicants never need it. */
import type { ReactElement } from 'react'
import { VoidStep, type VoidStepProps } from '../../../shared/core/cases/VoidStep.tsx'
import { ShortForm } from '../../core/cases/ShortForm.tsx'

export const VoidStepCard = (props: Omit<VoidStepProps, 'Form'>): ReactElement => <VoidStep {...props} Form={ShortForm} />
