/* visit_events.h - names of visit events that both the rules and the engine know. Layer: model. */
#ifndef MODEL_VISIT_EVENTS_H
#define MODEL_VISIT_EVENTS_H

/* The event type of a call at which nobody was at home. It is no visit, so it settles nothing. */
#define SW_VISIT_UNREACHED "visit.unreached"

#endif
