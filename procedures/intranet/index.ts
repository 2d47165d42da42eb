/** The door of what is defined for the intranet alone. A definition is one line here. */
import type { Procedure } from '../engine/procedure.ts'
import { cadreAppointment } from './appointment.ts'
import { cadreTravel } from './travel.ts'
import { ofServants } from './servants.ts'

export { factForms } from './facts.ts'
export { ofServants }

export const innerProcedures: readonly Procedure[] = [cadreAppointment, cadreTravel, ...ofServants]
