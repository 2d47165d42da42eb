/** `#contract/floating`, with the exports that it had in release 148b933. */
export * from '#contract/party-life/floating'
export { getOpening, HostPlace, HostPlaceInput, listHosts, openToGuests, putHostPlace } from '#contract/party-life/hosts'
