/** Appointments 任免: the establishment, moves, selection and appointment, travel abroad. Intranet only. */
import { caseStepsHook, choicesHook } from '#modules/core/cases'
import * as contract from '#contract/intranet/appointments'
import { noticeShownHook } from '#modules/core/exchange'
import { handlePaper } from '#modules/portal/papers'
import { done, handle, type Module } from '#platform'
import { ofAppointments } from './appointment.ts'
import { abolish, getEstablishment, kinTasks, simulate } from './establishment.ts'
import { appointmentForm } from './form.ts'
import { countNotice } from './notice.ts'
import { files, positions } from './people.ts'
import { seed } from './demo/seed.ts'
import { certificates, listDocuments, ofJourneys } from './travel.ts'

export const appointments: Module = {
  name: 'appointments',
  tables: [],
  handlers: (services) => [
    handle(contract.getEstablishment, (ctx, { node }) => getEstablishment(ctx, node)),
    handle(contract.simulateMoves, (ctx, call) => simulate(ctx, services, call)),
    handle(contract.abolishPosition, (ctx, { node, params }) => done(abolish(ctx, services, node, params.positionId))),
    handlePaper(contract.getAppointmentForm, (ctx, call) => appointmentForm(ctx, services, call)),
    handle(contract.listTravelDocuments, (ctx, { node }) => listDocuments(ctx, node)),
  ],
  hooks: [
    caseStepsHook.implement('cadre-appointment', ofAppointments),
    caseStepsHook.implement('cadre-travel', ofJourneys),
    noticeShownHook.implement('appointments', countNotice),
    choicesHook.implement('appointments.positions', positions),
    choicesHook.implement('appointments.files', files),
    choicesHook.implement('appointments.certificates', certificates),
  ],
  tasks: kinTasks,
  seed,
}
