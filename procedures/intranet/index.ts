/** Entry point for the intranet's definitions. Register new intranet procedures here. */
import type { Procedure } from '../engine/procedure.ts'
import { cadreAppointment } from './appointment.ts'
import { cadreTravel } from './travel.ts'
import { ofServants } from './servants.ts'

export { factForms } from './facts.ts'
export { ofServants }

export const innerProcedures: readonly Procedure[] = [cadreAppointment, cadreTravel, ...ofServants]
